package io.moorage.server.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import io.moorage.codec.Sha256;
import io.moorage.server.options.ConfigText;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A host that {@code moor setup --root} sets up on loopback, with free ports. */
final class TrialHost {
    final Path root;
    final int masterPort = Ports.freeForMaster();
    final int httpPort = Ports.free();
    private final int httpsPort = Ports.free();
    private final Path plugins;
    private final Path tools;
    private final Terminal terminal;

    TrialHost(Path directory) throws IOException {
        root = directory.resolve("root");
        plugins = directory.resolve("shipped");
        copyZips("plugins/firewall", plugins.resolve("agent"));
        tools = Files.createDirectories(directory.resolve("bin"));
        install("nft");
        terminal = new Terminal(
                directory.resolve("home"), Map.of("MOOR_PLUGINS", plugins.toString(), "PATH", tools.toString()));
    }

    /** Setup only looks for these programs. */
    void install(String... programs) throws IOException {
        for (var name : programs) {
            Files.createFile(
                    tools.resolve(name),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    void shipS3Plugin() throws IOException {
        var file = Files.createDirectories(plugins.resolve("optional")).resolve("s3.zip");
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("plugin.properties"), "plugin.id=s3\nplugin.version=1");
        }
    }

    private static void copyZips(String module, Path target) throws IOException {
        Files.createDirectories(target);
        try (var zips = Files.newDirectoryStream(Path.of("../..", module, "target"), "*.zip")) {
            for (var zip : zips) {
                Files.copy(zip, target.resolve(zip.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Gives the services that the arguments name their ports. */
    Terminal.Result setup(String... arguments) {
        var all = new ArrayList<>(List.of("setup", "--root", root.toString()));
        for (var word : arguments) {
            all.addAll(
                    switch (word) {
                        case "master" -> List.of(word, "--set=master.http=127.0.0.1:" + masterPort);
                        case "agent" -> List.of(word, "--set=agent.http=127.0.0.1:0");
                        case "ingress" ->
                            List.of(
                                    word,
                                    "--set=ingress.http=127.0.0.1:" + httpPort,
                                    "--set=ingress.https=127.0.0.1:" + httpsPort);
                        default -> List.of(word);
                    });
        }
        return run(all.toArray(String[]::new));
    }

    Terminal.Result run(String... arguments) {
        return terminal.run(InstantSource.system(), arguments);
    }

    static Terminal.Result ok(Terminal.Result result) {
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result;
    }

    static String token(JsonNode result, String service) {
        return result.at("/join/" + service + "/0").asText().replace("moor setup %s --join ".formatted(service), "");
    }

    /** Starts an entry of the result's list of services. */
    MoorProcess start(JsonNode service) throws IOException {
        if (service.path("name").asText().equals("master")) {
            copyZips("frameworks/marathon-like", plugins);
            copyZips("plugins/directory-store", plugins.resolve("stores"));
        }
        return new MoorProcess(
                Path.of(service.path("home").asText()),
                plugins,
                "output",
                Json.texts(service.path("arguments")).toArray(String[]::new));
    }

    Path configFile(String service) {
        return root.resolve("etc/moor/" + service + ".properties");
    }

    Map<String, String> config(String service) throws IOException {
        return new ConfigText(Files.readString(configFile(service))).values();
    }

    void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    Map<String, String> checksums() throws IOException {
        var sums = new TreeMap<String, String>();
        try (var files = Files.walk(root)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                sums.put(file.toString(), Sha256.of(file));
            }
        }
        return sums;
    }
}
