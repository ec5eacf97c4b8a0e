package io.moorage.server.agent;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.codec.DiskFiles;
import io.moorage.server.options.HostAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The address of the tasks of an agent that has no {@code --ip}. */
final class DefaultIp {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultIp.class);

    private DefaultIp() {}

    /**
     * Returns the address from which this host reaches a remote master, or empty for loopback. An agent that has run on
     * loopback stays there, because its running containers listen only there and new ones would become public.
     *
     * @param route finds the source address of connections to the masters
     */
    static Optional<String> choose(
            Path data, List<MasterAddress> masters, Function<List<MasterAddress>, Optional<String>> route) {
        var file = data.resolve("detected-ip");
        try {
            var last = Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.<String>empty();
            if (masters.stream().allMatch(MasterAddress::isLocal)) {
                return last;
            }
            if (last.isEmpty() && Files.exists(data.resolve("journal"))) {
                LOG.warn(
                        "This agent keeps advertising its tasks at 127.0.0.1, which other hosts cannot reach. Drain it and restart it with --ip.");
                return Optional.empty();
            }
            var address = route.apply(masters)
                    .or(() -> last)
                    .or(DefaultIp::onlyCandidate)
                    .orElseThrow(() -> new IOException("This host has no route to the masters."));
            if (!last.equals(Optional.of(address))) {
                Files.createDirectories(data);
                DiskFiles.replace(file, address + "\n");
            }
            return Optional.of(address);
        } catch (IOException | UncheckedIOException e) {
            throw FailedException.refused(
                    "Cannot detect this agent's address.",
                    String.valueOf(e.getMessage()),
                    "Check the network, or pass --ip.");
        }
    }

    /** An agent may start before the names of its masters resolve. */
    private static Optional<String> onlyCandidate() {
        try {
            return Optional.of(HostAddress.candidates())
                    .filter(found -> found.size() == 1)
                    .map(List::getFirst);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
