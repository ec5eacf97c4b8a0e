package io.moorage.agent.runtime.extension;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerId;
import io.moorage.compatibility.Format;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;

/** What an agent stores about the plugins of each container. The golden records hold the file's properties as JSON. */
public final class CheckpointFormat {
    private CheckpointFormat() {}

    public static Format<?> get() {
        return Format.json("plugin-checkpoint", Checkpoint.class, CheckpointFormat::write, CheckpointFormat::read);
    }

    /** The assigned resource units that an agent recovers from its data directory. */
    public static List<String> recover(Path agentData) throws IOException {
        var directory = Files.createDirectories(agentData.resolve("extensions/containers"));
        var units = new ArrayList<String>();
        try (var files = Files.list(directory)) {
            for (var file : files.toList()) {
                new CheckpointFiles(directory).read(idOf(file)).units().forEach((name, ids) -> units.add(name + ids));
            }
        }
        return units;
    }

    private static ObjectNode write(Checkpoint checkpoint) {
        return withFile(file -> {
            new CheckpointFiles(file.getParent()).write(idOf(file), checkpoint);
            var properties = new Properties();
            try (var in = Files.newInputStream(file)) {
                properties.load(in);
            }
            var json = JsonNodeFactory.instance.objectNode();
            new TreeSet<>(properties.stringPropertyNames()).forEach(key -> json.put(key, properties.getProperty(key)));
            return json;
        });
    }

    private static Checkpoint read(ObjectNode json) {
        return withFile(file -> {
            var properties = new Properties();
            json.forEachEntry((key, value) -> properties.setProperty(key, value.asText()));
            try (var out = Files.newOutputStream(file)) {
                properties.store(out, null);
            }
            return new CheckpointFiles(file.getParent()).read(idOf(file));
        });
    }

    private static ContainerId idOf(Path file) {
        return new ContainerId(file.getFileName().toString());
    }

    private interface FileUse<T> {
        T apply(Path file) throws IOException;
    }

    private static <T> T withFile(FileUse<T> use) {
        try {
            var file = Files.createTempFile("checkpoint", "");
            try {
                return use.apply(file);
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
