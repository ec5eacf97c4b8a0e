package io.moorage.discovery.traefik;

import io.moorage.discovery.catalog.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells from Linux's {@code /proc} whether a process has a TCP connection to an instance, because Traefik counts no
 * requests by server. It reads the tables once, at the first question; see proc_net(5).
 */
final class OpenConnections implements Predicate<Service.Backend> {
    private static final int LOCAL_COLUMN = 1;
    private static final int REMOTE_COLUMN = 2;
    private static final int INODE_COLUMN = 9;

    private final Path process;
    private @Nullable Set<InetSocketAddress> peers;
    private @Nullable Set<InetSocketAddress> own;

    OpenConnections(long pid) {
        process = Path.of("/proc", Long.toString(pid));
    }

    /** If in doubt, the instance is in use: the drain timeout still ends the wait. Other systems have no tables. */
    @Override
    public boolean test(Service.Backend backend) {
        try {
            if (peers == null) {
                peers = Files.exists(process) ? read(REMOTE_COLUMN) : Set.of();
            }
            for (var address : InetAddress.getAllByName(backend.host())) {
                if (peers.contains(new InetSocketAddress(address, backend.port()))) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException e) {
            return true;
        }
    }

    /** Returns whether a connection from an address is the process's own. Other systems than Linux cannot tell. */
    boolean owns(InetSocketAddress source) {
        try {
            if (own == null) {
                own = read(LOCAL_COLUMN);
            }
            return own.contains(source);
        } catch (IOException | DirectoryIteratorException e) {
            return !Files.exists(Path.of("/proc/self/fd"));
        }
    }

    private Set<InetSocketAddress> read(int column) throws IOException {
        var sockets = new HashSet<String>();
        try (var descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (var descriptor : descriptors) {
                try {
                    sockets.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException e) {
                    // It has been closed meanwhile.
                }
            }
        }
        var found = new HashSet<InetSocketAddress>();
        for (var name : List.of("net/tcp", "net/tcp6")) {
            var table = process.resolve(name);
            for (var line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                var columns = line.strip().split(" +", -1);
                if (columns.length > INODE_COLUMN && sockets.contains("socket:[" + columns[INODE_COLUMN] + "]")) {
                    found.add(address(columns[column]));
                }
            }
        }
        return found;
    }

    /** The kernel prints an address as 32-bit words in the host's byte order. */
    private static InetSocketAddress address(String text) throws IOException {
        int colon = text.indexOf(':');
        var bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < colon; i += 8) {
            bytes.putInt(Integer.parseUnsignedInt(text.substring(i, i + 8), 16));
        }
        return new InetSocketAddress(
                InetAddress.getByAddress(bytes.array()), Integer.parseInt(text.substring(colon + 1), 16));
    }
}
