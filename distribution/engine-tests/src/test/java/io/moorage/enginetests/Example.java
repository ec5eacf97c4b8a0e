package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A definition from {@code examples}, with changes for a test. */
record Example(ObjectNode json) {
    static final ObjectMapper JSON = new ObjectMapper();

    /** Loads an example. Its JVMs use only the C1 compiler, which starts faster on few cores. */
    static Example of(String name) throws IOException {
        var json = Shell.ROOT.resolve("examples/" + name + ".json");
        JsonNode tree = Files.exists(json)
                ? JSON.readTree(json.toFile())
                : JSON.valueToTree(new Load(LoadSettings.builder().build())
                        .loadFromString(Files.readString(json.resolveSibling(name + ".yaml"))));
        return new Example((ObjectNode) tree)
                .with("{'env': {'JAVA_TOOL_OPTIONS': '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'}}");
    }

    /** Returns a copy into which the changes are merged. They may use single quotes. */
    Example with(String changes) throws IOException {
        ObjectNode merged = JSON.readerForUpdating(json.deepCopy()).readValue(changes.replace('\'', '"'));
        return new Example(merged);
    }

    /** Returns a copy that may listen on the network without authentication or a firewall. */
    Example open() throws IOException {
        return with("{'protected': false}");
    }

    String id() {
        return json.path("id").asText();
    }

    Path write(Path directory) throws IOException {
        return Files.writeString(directory.resolve(id() + ".json"), json.toString());
    }

    Path installation() {
        boolean recovers = id().equals("flink") && json.path("highAvailability").asBoolean(true);
        return Shell.CACHE.resolve(
                (recovers ? "flink-sql" : id()) + "-" + json.path("version").asText());
    }

    /** Has a cluster with network access install the engine, without starting it. */
    void install(Shell shell) throws Exception {
        if (Files.exists(installation().resolve(".installed"))) {
            return;
        }
        // The test's garbage collector would conflict with the one that the build sets in MAVEN_OPTS.
        var inert = with("{'command': 'exec sleep 3600', 'ready': '', 'monitor': '', 'stop': ''}")
                .with("{'env': {'JAVA_TOOL_OPTIONS': ''}}")
                .write(shell.home());
        shell.run(
                "moor up --detach --http=127.0.0.1:0 --runtime=process --resources='cpus:4;mem:8192' --data=$HOME/install");
        try {
            assertThat(shell.run("moor run " + inert)).containsPattern("Installing %s.* MiB".formatted(id()));
        } finally {
            shell.run("moor down --purge --yes --data=$HOME/install; rm -rf $HOME/.moor");
        }
    }
}
