package io.moorage.server.agent;

import io.moorage.api.isolation.PortFilter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The host's side of the firewall plugin. Its table outlives the agent, as the tasks do. Once the agent's data is deleted, the
 * table would close the ports of other agents' tasks for ever, so a link records whose it is. Needs root; blocks.
 */
final class AgentFirewall {
    private static final Logger LOG = LoggerFactory.getLogger(AgentFirewall.class);
    private static final Path LINKS = Path.of("/run/moorage-firewall");

    private AgentFirewall() {}

    /** Returns whether this process can use nftables. */
    static boolean isPossible() throws InterruptedException {
        return nft("list tables");
    }

    /** Deletes the tables of agents whose data is gone, and records the table that the plugin has with this directory. */
    static void claimTable(Path stateDirectory) throws InterruptedException {
        try {
            var links = Files.createDirectories(LINKS.resolve(namespace("net") + "-" + namespace("mnt")));
            try (var entries = Files.newDirectoryStream(links, link -> Files.notExists(link))) {
                for (var link : entries) {
                    nft("delete table inet " + link.getFileName());
                    Files.deleteIfExists(link);
                }
            }
            var own = links.resolve(PortFilter.tableOf(stateDirectory.toString()));
            if (Files.isDirectory(stateDirectory) && !Files.isSymbolicLink(own)) {
                Files.createSymbolicLink(own, stateDirectory);
            }
        } catch (IOException e) {
            LOG.warn("Cannot delete the firewall rules of removed agents: {}", e.toString());
        }
    }

    private static Object namespace(String kind) throws IOException {
        return Files.getAttribute(Path.of("/proc/self/ns", kind), "unix:ino");
    }

    private static boolean nft(String command) throws InterruptedException {
        try {
            return new ProcessBuilder("nft", command)
                            .redirectInput(new File("/dev/null"))
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }
}
