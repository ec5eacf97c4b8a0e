package io.moorage.server.setup;

import io.moorage.api.Blob;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.cli.client.UserFile;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginZip;
import io.moorage.server.options.ConfigText;
import io.moorage.server.plugins.InstallableZip;
import io.moorage.server.setup.host.HostFile;
import io.moorage.server.setup.host.HostLayout;
import io.moorage.server.setup.host.HostService;
import io.moorage.zookeeper.ZooKeeperAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The plan for one service. Creating it only reads, so that a rejection or a dry run leaves the host unchanged. */
abstract class ServiceSetup {
    private static final String TITLE =
            "# 'moor setup' adds to this file and keeps your edits. Run it again to apply them.";

    final HostService service;
    final SetupOptions options;
    final Invocation invocation;
    final HostLayout layout;
    final ConfigText config;
    final String previousConfig;
    /** The files besides the config file. */
    final List<HostFile> otherFiles = new ArrayList<>();

    final List<String> warnings = new ArrayList<>();

    ServiceSetup(HostService service, SetupOptions options, Invocation invocation) {
        this.service = service;
        this.options = options;
        this.invocation = invocation;
        layout = options.layout();
        previousConfig = read(layout.config(service)).text();
        config = new ConfigText(wasSetUp() ? previousConfig : TITLE + "\n" + previousConfig);
        options.settingsOf(service).forEach(config::set);
    }

    /** The Debian package brings config files, so their presence does not tell. */
    static boolean isPresent(HostService service, HostLayout layout) {
        return read(layout.config(service)).text().contains(TITLE)
                || Stream.of("registry", "journal")
                        .map(layout.data(service)::resolve)
                        .anyMatch(Files::exists);
    }

    static ConfigText read(Path file) {
        return Files.exists(file) ? UserFile.read(file.toString(), ConfigText::new) : new ConfigText("");
    }

    /** Returns the command that reads the config file. */
    abstract CommandLine command();

    /** Obtains what the service needs from outside this host. Does nothing if it has that already. */
    abstract void join() throws IOException, InterruptedException;

    /** Returns the files that {@link #join} creates. */
    abstract List<Path> filesOfJoining();

    abstract boolean isReady();

    final boolean wasSetUp() {
        return previousConfig.contains(TITLE);
    }

    final Path data() {
        return config.get("data").map(Path::of).orElse(layout.data(service));
    }

    final Optional<String> user() {
        return layout.isSystem() ? Optional.of(service.user()) : Optional.empty();
    }

    final List<String> arguments() {
        return List.of(
                command().getCommandName(), "--config", layout.config(service).toString());
    }

    final HostFile configFile(String text) {
        return HostFile.text(layout.config(service), text, HostFile.Access.SERVICE);
    }

    final List<HostFile> files() {
        return Stream.concat(otherFiles.stream(), Stream.of(configFile(config.text())))
                .toList();
    }

    /** Adds the zip of a shipped plugin, in place of an installed one with its ID. */
    final void addPlugin(String id, Path directory) throws IOException {
        var installed = PluginFolder.quiet(directory);
        installed.look(false);
        var file = installed.all().stream()
                .filter(zip -> zip.id().value().equals(id))
                .map(PluginZip::file)
                .findFirst()
                .orElse(directory.resolve(id + ".zip"));
        otherFiles.add(new HostFile(
                file,
                Blob.of(Files.readAllBytes(
                        InstallableZip.shipped(id, invocation).file())),
                HostFile.Access.PUBLIC));
    }

    /** Points the service at this host's master, unless its setting already leads there or comes from the command line. */
    final void useLocalMaster(PinnedCluster cluster) {
        var own = cluster.masters().getFirst().url();
        boolean keeps = config.get("master")
                .filter(value -> options.settingsOf(service).containsKey("master")
                        || ZooKeeperAddress.matches(value)
                        || List.of(value.split("\\s*,\\s*", -1)).contains(own))
                .isPresent();
        if (!keeps) {
            config.set("master", cluster.urls());
        }
    }

    final MasterAddress address(String flag) {
        return MasterAddress.parse(config.get(flag).orElse(""), service + "." + flag);
    }

    final void requireFreePort(String flag) {
        var address = address(flag);
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address.host(), address.port()));
        } catch (IOException e) {
            var problem = "It cannot listen on %s: %s.".formatted(address, e.getMessage());
            if (!options.dryRun) {
                throw rejection(
                        problem,
                        "Free the port, correct --ip, or pass --set %s.%s=HOST:PORT.".formatted(service, flag));
            }
            warnings.add("The %s would not start. %s".formatted(service, problem));
        }
    }

    static boolean isListening(MasterAddress address) {
        try (var socket = new Socket(address.host().equals("0.0.0.0") ? "127.0.0.1" : address.host(), address.port())) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    final FailedException rejection(String cause, String remedy) {
        return FailedException.refused("Cannot set up the %s.".formatted(service), cause, remedy);
    }

    final FailedException missingToken() {
        return rejection(
                "This host has no master, and --join has no token for an %s.".formatted(service),
                "Run 'moor setup' on a master's host, and copy the line for an %s.".formatted(service));
    }

    final FailedException otherCluster(Path... leftovers) {
        return rejection(
                "It belongs to another cluster than the token's.",
                "To leave that cluster and its data, stop the service and move away %s."
                        .formatted(Stream.of(leftovers).map("'%s'"::formatted).collect(Collectors.joining(", "))));
    }
}
