package io.moorage.agent.daemon;

import io.moorage.agent.daemon.AgentSettings.Address;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The masters that a leader last announced, followed by the configured ones or the leader from ZooKeeper.
 * The announcement is stored, so that a restarted
 * agent finds a cluster whose masters have all been replaced. Configuring other masters discards it. Thread-safe.
 */
final class KnownMasters {
    private static final Logger LOG = LoggerFactory.getLogger(KnownMasters.class);

    private final List<Address> configured;
    private final String source;
    private final Path file;
    private volatile Optional<Address> published = Optional.empty();
    private volatile List<Address> announced = List.of();

    KnownMasters(List<Address> configured, Path dataDirectory) {
        this(configured, Optional.empty(), dataDirectory);
    }

    KnownMasters(List<Address> configured, Optional<AgentSettings.Lookup> lookup, Path dataDirectory) {
        source = lookup.map(found -> found.address().toString()).orElseGet(configured::toString);
        this.configured = List.copyOf(configured);
        this.file = dataDirectory.resolve("known-masters");
        try {
            var lines = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
            if (!lines.isEmpty() && lines.getFirst().equals(header())) {
                announced = lines.stream().skip(1).map(Address::parse).toList();
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("Cannot read '{}'; using the configured masters: {}", file, e.getMessage());
        }
    }

    List<Address> all() {
        return Stream.of(announced.stream(), configured.stream(), published.stream())
                .flatMap(masters -> masters)
                .distinct()
                .toList();
    }

    void published(Address leader) {
        published = Optional.of(leader);
    }

    /** The current members, or none if no leader has announced them. */
    List<Address> announced() {
        return announced;
    }

    /** Returns whether the list changed and should be saved. */
    boolean update(List<String> masters) {
        var previous = announced;
        announced = masters.stream().map(Address::parse).toList();
        return !announced.equals(previous);
    }

    synchronized void save() {
        var addresses =
                Stream.concat(announced.stream(), published.stream()).distinct().map(address -> address + "\n");
        try {
            DiskFiles.replace(file, header() + "\n" + addresses.collect(Collectors.joining()));
        } catch (IOException e) {
            LOG.warn("Cannot save the list of masters to '{}': {}", file, e.getMessage());
        }
    }

    private String header() {
        return "moorage-known-masters 1 " + source;
    }
}
