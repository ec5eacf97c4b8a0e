package io.moorage.agent.runtime.extension;

import io.moorage.api.ContainerId;
import io.moorage.api.TaskLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One properties file per container. Files are replaced atomically but not synced: no container survives its host. */
record CheckpointFiles(Path directory) {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointFiles.class);
    private static final String VERSION = "1";
    private static final String UNITS = "units.";

    void write(ContainerId id, Checkpoint checkpoint) throws IOException {
        var properties = new Properties();
        properties.setProperty("version", VERSION);
        properties.setProperty("ip", checkpoint.ip());
        properties.setProperty("watchers", String.join(",", checkpoint.watchers()));
        checkpoint.units().forEach((name, ids) -> properties.setProperty(UNITS + name, String.join(",", ids)));
        checkpoint.caps().cpuThousandths().ifPresent(cap -> properties.setProperty("cpuThousandths", cap.toString()));
        checkpoint.caps().memBytes().ifPresent(cap -> properties.setProperty("memBytes", cap.toString()));
        properties.setProperty("commandPrefix", String.join("\0", checkpoint.commandPrefix()));
        properties.setProperty("execWrapper", String.join("\0", checkpoint.execWrapper()));
        properties.setProperty("modified", Boolean.toString(checkpoint.modified()));
        properties.setProperty(
                "variables", String.join("\0", checkpoint.variables().names()));
        var temporary = Files.createDirectories(directory).resolve(id.value() + ".tmp");
        try (var out = Files.newOutputStream(temporary)) {
            properties.store(out, null);
        }
        Files.move(temporary, directory.resolve(id.value()), StandardCopyOption.ATOMIC_MOVE);
    }

    Checkpoint read(ContainerId id) throws IOException {
        var file = directory.resolve(id.value());
        try (var in = Files.newInputStream(file)) {
            var properties = new Properties();
            properties.load(in);
            if (!VERSION.equals(properties.getProperty("version"))) {
                throw new IOException("'%s' is damaged or was written by a newer version".formatted(file));
            }
            return parse(properties);
        } catch (NoSuchFileException e) {
            return Checkpoint.EMPTY;
        } catch (IllegalArgumentException e) {
            throw new IOException("'%s' is damaged".formatted(file), e);
        }
    }

    private static Checkpoint parse(Properties properties) {
        var units = properties.stringPropertyNames().stream()
                .filter(key -> key.startsWith(UNITS))
                .collect(Collectors.toMap(key -> key.substring(UNITS.length()), key -> list(properties, key)));
        var caps = new TaskLimits(
                Optional.ofNullable(properties.getProperty("cpuThousandths")).map(Long::valueOf),
                Optional.ofNullable(properties.getProperty("memBytes")).map(Long::valueOf));
        var prefix = properties.getProperty("commandPrefix", "");
        // Release 0.5 did not record which words came from which isolator, so all are repeated.
        var wrapper = properties.getProperty("execWrapper", prefix);
        var variables = properties.getProperty("variables", "");
        return new Checkpoint(
                units,
                properties.getProperty("ip", ""),
                list(properties, "watchers"),
                caps,
                words(prefix),
                words(wrapper),
                Boolean.parseBoolean(properties.getProperty("modified")),
                new IsolatorVariables(Set.copyOf(words(variables))));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split("\0", -1));
    }

    private static List<String> list(Properties properties, String key) {
        var text = properties.getProperty(key, "");
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    void delete(ContainerId id) {
        delete(directory.resolve(id.value()));
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("Cannot delete '{}': {}. Will retry when the agent restarts.", file, e.toString());
        }
    }

    void retain(Set<ContainerId> known) {
        var kept = known.stream().map(id -> directory.resolve(id.value())).collect(Collectors.toSet());
        try (var files = Files.list(Files.createDirectories(directory))) {
            files.filter(file -> !kept.contains(file)).forEach(CheckpointFiles::delete);
        } catch (IOException e) {
            LOG.warn("Cannot list '{}': {}.", directory, e.toString());
        }
    }
}
