package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.forwarder.ForwarderDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The loopback address of each service on one agent. A name keeps its address, also after the service is deleted, until
 * all addresses have been used. They follow a random one in 127.128.0.0/9, so the agents of one host use different ones.
 */
final class VirtualAddresses {
    static final int COUNT = 32_768;

    private static final String HEADER = "moorage-virtual-addresses 1";
    private static final int RANGE_START = 0x7f80_0000;
    private static final int RANGE_SIZE = 0x7f_0000;

    private final Path file;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<Integer, String> names = new HashMap<>();
    private int base = RANGE_START + ThreadLocalRandom.current().nextInt(RANGE_SIZE);
    private int last;
    private boolean saved;

    private VirtualAddresses(Path file) {
        this.file = file;
    }

    /** Reads the file. If it is missing or damaged, all services get new addresses. */
    static VirtualAddresses load(Path file) {
        var addresses = new VirtualAddresses(file);
        try {
            var lines = Files.readAllLines(file);
            if (lines.getFirst().equals(HEADER)) {
                addresses.base = Integer.parseInt(lines.get(1));
                addresses.last = Integer.parseInt(lines.get(2));
                lines.stream()
                        .skip(3)
                        .map(line -> line.split(" ", 2))
                        .forEach(words -> addresses.put(Integer.parseInt(words[0]), words[1]));
                addresses.saved = true;
            }
            return addresses;
        } catch (IOException | RuntimeException unusable) {
            return new VirtualAddresses(file);
        }
    }

    /** Returns an address for the forwarder to listen on, which belongs to no service. Java refuses to bind 127.x.y.255. */
    String reserved() {
        return format((base & 0xff) == 0xff ? base - 1 : base);
    }

    boolean isEmpty() {
        return numbers.isEmpty();
    }

    /** Returns the addresses of the names that are in use now. Those beyond {@link #COUNT} get none. */
    Map<String, String> assign(Set<String> used) throws IOException {
        long free = COUNT - used.stream().filter(numbers::containsKey).count();
        var addresses = new HashMap<String, String>();
        for (var name : used) {
            if (!numbers.containsKey(name) && free-- > 0) {
                do {
                    last = last % COUNT + 1;
                } while (used.contains(names.getOrDefault(last, "")));
                put(last, name);
                saved = false;
            }
            var number = numbers.get(name);
            if (number != null) {
                addresses.put(name, format(base + number));
            }
        }
        if (!saved && !isEmpty()) {
            save();
        }
        return addresses;
    }

    private void put(int number, String name) {
        numbers.remove(names.put(number, name));
        numbers.put(name, number);
    }

    private void save() throws IOException {
        var text = new StringBuilder(HEADER + "\n" + base + "\n" + last + "\n");
        names.forEach(
                (number, name) -> text.append(number).append(' ').append(name).append('\n'));
        ForwarderDirectory.replace(file, text.toString());
        saved = true;
    }

    private static String format(int address) {
        return "127." + (address >> 16 & 0xff) + "." + (address >> 8 & 0xff) + "." + (address & 0xff);
    }
}
