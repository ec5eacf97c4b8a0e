package io.moorage.server.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The name of an agent that has no {@code --hostname}.
 *
 * @param kernelName the host's name
 * @param resolves whether this host finds an address for that name
 */
record DefaultHostname(String kernelName, boolean resolves) {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultHostname.class);
    private static final String LOCALHOST = "localhost";

    static DefaultHostname ofThisHost() {
        try {
            return new DefaultHostname(InetAddress.getLocalHost().getHostName(), true);
        } catch (UnknownHostException unresolved) {
            try {
                return new DefaultHostname(
                        Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst(), false);
            } catch (IOException notLinux) {
                // The JDK's message is "NAME: CAUSE".
                var parts = String.valueOf(unresolved.getMessage()).split(":", 2);
                return new DefaultHostname(parts.length == 2 ? parts[0] : LOCALHOST, false);
            }
        }
    }

    /**
     * Returns the kernel's name, with two exceptions if that does not resolve. Releases before 0.5 then chose
     * {@code localhost}, on which their agents' workloads may rely. A cluster on loopback is reachable by that name.
     */
    String choose(Path data, boolean loopbackCluster) {
        var marker = data.resolve("uses-kernel-hostname");
        if (!resolves && loopbackCluster) {
            return LOCALHOST;
        }
        if (!resolves && Files.exists(data.resolve("journal")) && !Files.exists(marker)) {
            LOG.warn(
                    "The host's name '{}' does not resolve, so this agent keeps the name 'localhost'. Add the name to DNS or /etc/hosts, or pass --hostname.",
                    kernelName);
            return LOCALHOST;
        }
        if (!resolves) {
            LOG.warn(
                    "The host's name '{}' does not resolve, but tasks and clients receive it. Add it to DNS or /etc/hosts, or pass --hostname.",
                    kernelName);
        }
        try {
            Files.createDirectories(data);
            Files.writeString(marker, "");
        } catch (IOException e) {
            LOG.warn("Cannot write '{}': {}", marker, e.toString());
        }
        return kernelName;
    }
}
