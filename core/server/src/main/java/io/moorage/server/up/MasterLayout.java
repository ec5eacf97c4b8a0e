package io.moorage.server.up;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.LocalMasters;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.text.Words;
import io.moorage.codec.DiskFiles;
import io.moorage.master.server.HttpConfig;
import io.moorage.master.storage.StorePlugins;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Chooses the ports and creates the data directories of several masters on one machine. */
final class MasterLayout {
    private static final int PORT_STEP = 10;
    private static final int ATTEMPTS_MAX = 100;

    private MasterLayout() {}

    /** Returns the masters' addresses, which are fixed at the first start; none for a single master. */
    static List<MasterAddress> prepare(UpFlags flags) {
        var local = new LocalMasters(flags.data());
        var stored = local.read();
        int existing = Math.max(1, stored.size());
        int count = flags.masters().orElse(existing);
        if (count != existing
                && (existing > 1 || Files.exists(local.directory(0).resolve("registry")))) {
            throw FailedException.refused(
                    "Cannot start %s.".formatted(Words.count(count, "master")),
                    "The cluster in '%s' was created with %d.".formatted(flags.data(), existing),
                    "Use another --data directory, or omit --masters and use 'moor masters add' or 'moor masters remove'.");
        }
        if (count == 1) {
            return List.of();
        }
        var http = flags.master().http();
        boolean secure = flags.master().identity().secret().isPresent();
        try {
            var addresses = (stored.isEmpty() ? choose(http, count) : stored)
                    .stream()
                            .map(address -> new MasterAddress(address.host(), address.port(), secure))
                            .toList();
            if (stored.isEmpty() && !secure) {
                shareFiles(local, count);
            }
            shareProviders(local, count);
            local.write(addresses);
            return addresses;
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot start %d masters.".formatted(count),
                    String.valueOf(e.getMessage()),
                    "Use another --http port or --data directory.");
        }
    }

    private static List<MasterAddress> choose(HttpConfig http, int count) throws IOException {
        for (int attempt = 0; attempt < (http.port() == 0 ? ATTEMPTS_MAX : 1); attempt++) {
            // Below the ephemeral range, so that no connection takes the port of a master that is restarting.
            int first = http.port() == 0 ? ThreadLocalRandom.current().nextInt(20_000, 30_000) : http.port();
            var ports = IntStream.range(0, count)
                    .mapToObj(index -> first + index * PORT_STEP)
                    .toList();
            if (ports.stream().allMatch(port -> isFree(http.host(), port) && isFree(http.host(), port + 2))) {
                return ports.stream()
                        .map(port -> new MasterAddress(http.localHost(), port))
                        .toList();
            }
        }
        throw new IOException(
                "A port is unavailable on '%s'. The masters use every tenth port from %d, and the port two above each."
                        .formatted(http.host(), http.port()));
    }

    private static boolean isFree(String host, int port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(host, port));
            return true;
        } catch (IOException | IllegalArgumentException unavailable) {
            return false;
        }
    }

    /** Every leader needs the same node providers and stores, and must see the local machines that the others started. */
    private static void shareProviders(LocalMasters local, int count) throws IOException {
        share(local, count, "node-providers");
        share(local, count, "stores");
        share(local, count, StorePlugins.DEFAULT_DIRECTORY);
        share(local, count, LocalMachines.DIRECTORY);
    }

    /**
     * Without a cluster secret, masters copy no plugins and have different recovery keys, so they share both on disk. This
     * runs again if the first start was interrupted.
     */
    private static void shareFiles(LocalMasters local, int count) throws IOException {
        share(local, count, "plugins");
        var secret = local.directory(0).resolve("secret");
        if (!Files.exists(secret)) {
            ClusterSecret.create(secret);
        }
        for (int index = 1; index < count; index++) {
            var copy = local.directory(index).resolve("secret");
            Files.copy(secret, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            DiskFiles.sync(copy);
            DiskFiles.sync(local.directory(index));
        }
    }

    /** Links a directory of the first master into the other masters' data. */
    private static void share(LocalMasters local, int count, String name) throws IOException {
        var shared = Files.createDirectories(local.directory(0).resolve(name));
        for (int index = 1; index < count; index++) {
            var directory = Files.createDirectories(local.directory(index));
            if (!Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(directory.resolve(name), directory.relativize(shared));
            }
        }
    }
}
