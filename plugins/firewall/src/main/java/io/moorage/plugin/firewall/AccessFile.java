package io.moorage.plugin.firewall;

import io.moorage.api.isolation.PortFilter.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last access of a container, which applies after a restart of the agent until a master responds. */
record AccessFile(Path path) {
    static final Access OWN_USER =
            new Access(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    private static final String VERSION = "1";

    /** Has three more lines, and is written only if they are needed. */
    private static final String MONITORING_VERSION = "2";

    void write(Optional<Access> access) throws IOException {
        if (access.isEmpty()) {
            Files.deleteIfExists(path);
            return;
        }
        var known = access.get();
        boolean monitored = !known.monitoringUsers().isEmpty()
                || !known.monitoringAddresses().isEmpty();
        var lines = Stream.of(
                        List.of(monitored ? MONITORING_VERSION : VERSION),
                        known.users(),
                        known.publishedPorts(),
                        known.ingressUsers(),
                        known.ingressAddresses(),
                        known.metricsPorts(),
                        known.monitoringUsers(),
                        known.monitoringAddresses())
                .limit(monitored ? 8 : 5)
                .map(values -> values.stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .toList();
        Files.move(Files.write(Path.of(path + ".new"), lines), path, StandardCopyOption.ATOMIC_MOVE);
    }

    /** A file that is damaged or from a newer version admits only the container's own user. */
    Optional<Access> read() throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        var lines = Files.readAllLines(path);
        try {
            boolean monitored = lines.size() == 8 && lines.getFirst().equals(MONITORING_VERSION);
            if ((monitored || (lines.size() == 5 && lines.getFirst().equals(VERSION)))
                    && lines.stream().allMatch(line -> line.matches("[0-9./ ]*"))) {
                return Optional.of(new Access(
                        numbers(lines.get(1)),
                        numbers(lines.get(2)),
                        numbers(lines.get(3)),
                        words(lines.get(4)),
                        numbers(monitored ? lines.get(5) : ""),
                        numbers(monitored ? lines.get(6) : ""),
                        words(monitored ? lines.get(7) : "")));
            }
        } catch (NumberFormatException damaged) {
            // Handled below.
        }
        return Optional.of(OWN_USER);
    }

    private static List<Integer> numbers(String line) {
        return words(line).stream().map(Integer::valueOf).toList();
    }

    private static List<String> words(String line) {
        return line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
    }
}
