package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The forwarder's form of {@code ServiceConnections}, which is not on its class path. As text, each count is one line.
 */
public record ConnectionCount(String service, int open, int waiting, int peak, long opened, List<Endpoint> inUse) {
    public ConnectionCount {
        inUse = List.copyOf(inUse);
    }

    static String format(List<ConnectionCount> counts) {
        var text = new StringBuilder();
        for (var count : counts) {
            text.append(count.service);
            List.of(count.open, count.waiting, count.peak, count.opened)
                    .forEach(number -> text.append(' ').append(number));
            count.inUse.forEach(instance -> text.append(' ').append(instance));
            text.append('\n');
        }
        return text.toString();
    }

    static List<ConnectionCount> parse(String text) throws IOException {
        if (!text.endsWith("\n")) {
            throw new IOException("the forwarder's counts are incomplete");
        }
        var counts = new ArrayList<ConnectionCount>();
        for (var line : text.lines().toList()) {
            var words = List.of(line.split(" ", -1));
            try {
                counts.add(new ConnectionCount(
                        words.getFirst(),
                        Integer.parseInt(words.get(1)),
                        Integer.parseInt(words.get(2)),
                        Integer.parseInt(words.get(3)),
                        Long.parseLong(words.get(4)),
                        words.stream().skip(5).map(Endpoint::parse).toList()));
            } catch (IndexOutOfBoundsException | NumberFormatException e) {
                throw new IOException("the forwarder's counts have a damaged line: " + line, e);
            }
        }
        return counts;
    }
}
