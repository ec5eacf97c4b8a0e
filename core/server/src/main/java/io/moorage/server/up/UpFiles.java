package io.moorage.server.up;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.codec.DiskFiles;
import io.moorage.server.process.HostProcess;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What {@code up} leaves in its data directory for {@code down} and for the next {@code up}: {@code up.pid}, which holds the process
 * id and nothing else, and {@code up.properties}, which says more.
 */
public record UpFiles(Path data) {
    private static final String VERSION = "1";
    /** The kernel counts a process' start in ticks of 10 ms from boot, and the boot time in seconds. */
    private static final Duration START_TOLERANCE = Duration.ofSeconds(2);

    /**
     * A process that is or was {@code up}.
     *
     * @param ready whether it has said so
     * @param recovered what it found of an earlier life, as a sentence; empty if nothing
     * @param warnings its agents' missing runtimes and unenforced limits, and a hold after a restore
     */
    public record Record(
            long pid,
            Instant startedAt,
            MasterAddress address,
            int agents,
            boolean ready,
            String recovered,
            List<String> warnings) {
        /** Absent if it is gone, or if its id has become another process'. */
        public Optional<ProcessHandle> process() {
            return ProcessHandle.of(pid)
                    .filter(handle -> new HostProcess(handle).running())
                    .filter(handle -> handle.info()
                            .startInstant()
                            .map(at -> Duration.between(at, startedAt).abs().compareTo(START_TOLERANCE) <= 0)
                            .orElse(true));
        }
    }

    public Path log() {
        return data.resolve("up.log");
    }

    Path ownership() {
        return data.resolve("up.ownership");
    }

    public Path masterData() {
        return data.resolve("master");
    }

    /** The extra time that a start may take to load the stored state: one second per MiB on disk. */
    public Duration loadAllowance() {
        try (var all = Files.walk(masterData().resolve("registry"))) {
            return Duration.ofSeconds(
                    all.mapToLong(file -> file.toFile().length()).sum() / (1024 * 1024));
        } catch (IOException | UncheckedIOException noRegistry) {
            return Duration.ZERO;
        }
    }

    public Path agentData(int number, int agents) {
        return data.resolve(agents == 1 ? "agent" : "agent-" + number);
    }

    /** The directories of so many agents, there or not. */
    List<Path> agentFolders(int agents) {
        return IntStream.rangeClosed(1, agents)
                .mapToObj(number -> agentData(number, agents))
                .toList();
    }

    /** Of an agent's directory; an agent that is alone has none, and is the first. */
    static int number(Path agentDirectory) {
        var name = agentDirectory.getFileName().toString();
        int dash = name.indexOf('-');
        return dash < 0 ? 1 : Integer.parseInt(name.substring(dash + 1));
    }

    /** Every agent's directory that is there, whoever wanted it. */
    public List<Path> agentDirectories() {
        if (!Files.isDirectory(data)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(data)) {
            return entries.filter(entry -> entry.getFileName().toString().matches("agent(-\\d{1,4})?"))
                    .filter(Files::isDirectory)
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    public Optional<Record> read() {
        var properties = new Properties();
        try {
            if (!Files.exists(properties())) {
                return Optional.empty();
            }
            properties.load(new StringReader(Files.readString(properties())));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        if (!VERSION.equals(properties.getProperty("version"))) {
            throw FailedException.refused(
                    "Cannot use the data in '%s'.".formatted(data),
                    "'%s' has version '%s', but this moor supports version %s."
                            .formatted(properties(), properties.getProperty("version"), VERSION),
                    "Use the moor version that wrote the data, or a different --data directory.");
        }
        return Optional.of(new Record(
                Long.parseLong(properties.getProperty("pid", "0")),
                Instant.parse(properties.getProperty("started", Instant.EPOCH.toString())),
                MasterAddress.parse(
                        properties.getProperty("master", ""), properties().toString()),
                Integer.parseInt(properties.getProperty("agents", "1")),
                Boolean.parseBoolean(properties.getProperty("ready")),
                properties.getProperty("recovered", ""),
                properties.getProperty("warnings", "").lines().toList()));
    }

    /** The process that runs on this data now, if one does. */
    public Optional<Record> running() {
        return read().filter(record -> record.process().isPresent());
    }

    public void write(Record record) {
        var properties = new Properties();
        properties.setProperty("version", VERSION);
        properties.setProperty("pid", Long.toString(record.pid()));
        properties.setProperty("started", record.startedAt().toString());
        properties.setProperty("master", record.address().toString());
        properties.setProperty("agents", Integer.toString(record.agents()));
        properties.setProperty("ready", Boolean.toString(record.ready()));
        properties.setProperty("recovered", record.recovered());
        properties.setProperty("warnings", String.join("\n", record.warnings()));
        try {
            var text = new StringWriter();
            properties.store(text, "The most recent 'moor up' in this data directory.");
            DiskFiles.replace(properties(), text.toString());
            DiskFiles.replace(pid(), record.pid() + "\n");
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** A clean stop leaves neither; what is left tells of a crash. */
    public void remove() {
        try {
            Files.deleteIfExists(pid());
            Files.deleteIfExists(properties());
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private Path pid() {
        return data.resolve("up.pid");
    }

    private Path properties() {
        return data.resolve("up.properties");
    }
}
