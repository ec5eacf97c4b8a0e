package io.moorage.plugin.mesh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One WireGuard interface. It outlives the agent, as the tasks do. */
record Device(String name, int port) {
    private static final int PEERS_PER_COMMAND = 200;

    /**
     * A peer as WireGuard has it.
     *
     * @param endpoint empty if it has none
     */
    record Entry(String endpoint, Set<String> allowedIps, boolean keepalive, long receivedBytes) {}

    /** Creates the interface unless it exists. Setting an unchanged port would make wireguard-go drop packets. */
    void create(String privateKey, String publicKey) throws IOException {
        if (!exists()) {
            try {
                Programs.run("ip", "link", "add", name, "type", "wireguard");
            } catch (IOException kernel) {
                startInUserSpace(kernel);
            }
        }
        var own = dump().lines().findFirst().orElse("");
        if (!own.contains("\t" + publicKey + "\t" + port + "\t")) {
            Programs.run(
                    List.of("wg", "set", name, "listen-port", Integer.toString(port), "private-key", "/dev/stdin"),
                    privateKey);
        }
    }

    private boolean exists() throws IOException {
        return Programs.run("ip", "-o", "link").contains(": " + name + ": ");
    }

    /** Its own session keeps the agent's Ctrl-C from it, and without LOG_LEVEL it closes the agent's pipes. */
    private void startInUserSpace(IOException kernel) throws IOException {
        try {
            Programs.run("setsid", "--wait", "env", "-u", "LOG_LEVEL", "wireguard-go", name);
        } catch (IOException e) {
            throw new IOException(
                    "neither the kernel's WireGuard (%s) nor wireguard-go (%s) works"
                            .formatted(kernel.getMessage(), e.getMessage()),
                    e);
        }
    }

    boolean inKernel() {
        return !Files.exists(Path.of("/var/run/wireguard", name + ".sock"));
    }

    /** Returns the peers by their public keys. */
    Map<String, Entry> peers() throws IOException {
        return parse(dump());
    }

    /** The first line has the private key. */
    private String dump() throws IOException {
        return Programs.run("wg", "show", name, "dump");
    }

    static Map<String, Entry> parse(String dump) {
        var peers = new HashMap<String, Entry>();
        dump.lines()
                .map(line -> line.replace("(none)", "").split("\t", -1))
                .filter(fields -> fields.length == 8)
                .forEach(fields -> peers.put(
                        fields[0],
                        new Entry(
                                fields[2],
                                new TreeSet<>(List.of(fields[3].split(",", -1))),
                                !fields[7].equals("off"),
                                Long.parseLong(fields[5]))));
        return peers;
    }

    /** Applies changes, each of which is the arguments of wg(8) for one peer. Other peers keep their sessions. */
    void change(List<List<String>> changes) throws IOException {
        for (int from = 0; from < changes.size(); from += PEERS_PER_COMMAND) {
            var command = new ArrayList<>(List.of("wg", "set", name));
            changes.subList(from, Math.min(changes.size(), from + PEERS_PER_COMMAND))
                    .forEach(command::addAll);
            Programs.run(command, "");
        }
    }
}
