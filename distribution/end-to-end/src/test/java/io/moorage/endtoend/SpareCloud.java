package io.moorage.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A cloud for the provider {@code command}, whose machines are the spare hosts of a {@link MultiHostCluster}. */
final class SpareCloud {
    private static final List<String> PROGRAMS = List.of("create", "list", "delete");

    private final Path directory;
    private final TestHost shell;

    SpareCloud(Path directory, MultiHostCluster cluster) throws IOException {
        this.directory = directory;
        shell = cluster.operator();
        Files.createDirectories(directory.resolve("machines"));
        Files.createDirectories(directory.resolve("notices"));
        Files.createDirectories(directory.resolve("image"));
        var script = directory.resolve("cloud.py");
        try (var source = Objects.requireNonNull(getClass().getResourceAsStream("/spare-cloud.py"))) {
            Files.copy(source, script);
        }
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (var program : PROGRAMS) {
            Files.createLink(directory.resolve(program), script);
        }
        var hosts = Json.object();
        for (var host : cluster.spareHosts()) {
            var environment = hosts.putObject(host.name())
                    .put("address", host.address())
                    .put("namespace", host.namespace().toString())
                    .putObject("environment");
            host.environment().forEach(environment::put);
        }
        Files.writeString(directory.resolve("hosts.json"), hosts.toString());
    }

    /** Adds a shipped agent plugin to the image of new machines. */
    void install(String plugin) throws IOException {
        var plugins = Files.createDirectories(directory.resolve("image/data/agent-plugins"));
        Files.copy(AuthorShell.LAUNCHER.resolve("plugins/agent/" + plugin + ".zip"), plugins.resolve(plugin + ".zip"));
    }

    /** Returns the {@code settings} of a pool. */
    JsonNode settings() {
        var settings = Json.object();
        PROGRAMS.forEach(name -> settings.put(name, directory.resolve(name).toString()));
        return settings;
    }

    /** Returns every machine that was ever created, with its ID, address, state and request. */
    List<JsonNode> created() throws IOException {
        var machines = new ArrayList<JsonNode>();
        try (var files = Files.newDirectoryStream(directory.resolve("machines"))) {
            for (var file : files) {
                machines.add(Json.read(Files.readString(file)));
            }
        }
        return machines;
    }

    List<JsonNode> running() throws IOException {
        return created().stream()
                .filter(machine -> machine.path("state").asText().equals("running"))
                .toList();
    }

    /** Gives notice that the cloud will take a machine back. */
    void interrupt(JsonNode machine) throws IOException {
        Files.createFile(directory.resolve("notices").resolve(machine.path("id").asText()));
    }

    /** Returns the files that contain one of the lines of a file, among the machines' requests and disks. */
    String filesWith(Path text) {
        return shell.output("grep -rlF -D skip -f %s %s || [ $? = 1 ]".formatted(text, directory));
    }

    /** Terminates the machines that a failed test has left. */
    void stop() throws IOException {
        for (var machine : running()) {
            shell.with("REQUEST", machine.path("request").toString())
                    .output("%s <<<\"$REQUEST\"".formatted(directory.resolve("delete")));
        }
    }
}
