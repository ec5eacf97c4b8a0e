package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The private addresses of the containers that publish ports on loopback, shared by all agents of a host. Docker relays such
 * ports itself, so no firewall can redirect them, and the forwarder connects to undeclared ports directly.
 *
 * <p>An entry is a link whose target is its text, which takes no block. It stays until its host port is used again.
 */
public record LoopbackContainers(Path directory) {
    public static final LoopbackContainers OF_HOST = new LoopbackContainers(Path.of("/run/moorage-names"));

    private static final String VERSION = "1";

    /** Returns whether a host is an IPv4 loopback address. */
    public static boolean covers(String host) {
        return host.startsWith("127.") && host.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
    }

    /** Records the address of the container behind a host port. */
    public void add(Endpoint published, String address, Network network) throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        var entry = entry(published);
        var draft = entry.resolveSibling(entry.getFileName() + ".new");
        Files.deleteIfExists(draft);
        Files.createSymbolicLink(
                draft, Path.of(String.join(" ", VERSION, address, Long.toString(network.inode()), network.path())));
        Files.move(draft, entry, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the address only while the container runs, because Docker then gives it to the next one. */
    String address(Endpoint published) throws IOException {
        try {
            var words = Files.readSymbolicLink(entry(published)).toString().split(" ", 4);
            if (words.length != 4 || !words[0].equals(VERSION)) {
                throw new IOException("the record of its container is damaged or from a newer version");
            }
            if (!Long.toString(Network.at(Path.of(words[3])).inode()).equals(words[2])) {
                throw new IOException("its container has exited");
            }
            return words[1];
        } catch (NoSuchFileException e) {
            throw new IOException("its container has exited, or has no service names", e);
        }
    }

    /** Each network namespace has its own loopback addresses. */
    private Path entry(Endpoint published) throws IOException {
        return directory.resolve(Network.at(Path.of("/proc/self/ns/net")).inode() + "-" + published);
    }
}
