package io.moorage.plugin.cni;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Mount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The network namespace of a task or task group. Each step is recorded first, so that it can be undone after a crash. */
record NetworkNamespace(String id, Path stateDirectory, Programs programs) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int VERSION = 1;
    private static final String SUFFIX = ".json";
    private static final List<String> NAME_FILES = List.of("hosts", "hostname");

    /** The contents of the state file. */
    record State(int version, boolean ready, List<Attachment> attachments) {}

    static List<String> recordedIds(Path stateDirectory) throws IOException {
        try (var files = Files.list(stateDirectory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .toList();
        }
    }

    Path path() {
        return Path.of("/run/netns", name());
    }

    Path resolverFile() {
        return stateDirectory.resolve(id + ".resolv.conf");
    }

    /** Returns the interfaces, after creating the namespace unless another member of the group has. */
    List<Attachment> join(ContainerConfig config, NetworkConfigs configs, boolean forwardRules) throws IOException {
        var state = read();
        if (state.ready() && Files.exists(path())) {
            return state.attachments();
        }
        var planned = plan(config, configs);
        delete();
        var attachments = new ArrayList<Attachment>();
        write(false, attachments);
        Programs.ip("netns", "add", name());
        Programs.ip("-netns", name(), "link", "set", "lo", "up");
        for (var attachment : planned) {
            attachments.add(attachment);
            write(false, attachments);
            attachments.set(attachments.size() - 1, add(attachment));
        }
        if (forwardRules) {
            write(false, attachments);
            attachments.forEach(attachment -> new ForwardRules(name(), attachment).add());
        }
        var resolver = attachments.stream()
                .flatMap(attachment -> attachment.resolverConfig().stream())
                .findFirst();
        if (resolver.isPresent()) {
            writeReadable(resolverFile(), resolver.get());
        }
        write(true, attachments);
        return attachments;
    }

    /** Returns the mounts that give the namespace its ID as host name. The host's own entries stay in /etc/hosts. */
    List<Mount> nameFiles(List<Attachment> attachments) throws IOException {
        var hosts = new StringBuilder();
        attachments.getFirst().addresses().forEach(address -> hosts.append(address + " " + id + "\n"));
        var mounts = new ArrayList<Mount>();
        for (var name : NAME_FILES) {
            var original = Path.of("/etc", name);
            var own = stateDirectory.resolve(id + "." + name);
            if (Files.exists(original)) {
                if (!Files.exists(own)) {
                    writeReadable(
                            own,
                            name.equals("hosts")
                                    ? hosts + Files.readString(original, StandardCharsets.ISO_8859_1)
                                    : id + "\n");
                }
                mounts.add(new Mount(own.toString(), original.toString(), true));
            }
        }
        return mounts;
    }

    private static void writeReadable(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardCharsets.ISO_8859_1);
        Files.setAttribute(file, "unix:mode", 0644);
    }

    /** Host ports are mapped into the first network. */
    private List<Attachment> plan(ContainerConfig config, NetworkConfigs configs) throws IOException {
        var ports = config.portMappings().stream()
                .filter(port -> port.hostPort() > 0)
                .toList();
        var planned = new ArrayList<Attachment>();
        for (var network : config.networks()) {
            var plugins = configs.resolve(network, planned.isEmpty() ? ports : List.of());
            for (var plugin : plugins) {
                programs.find(plugin);
            }
            planned.add(new Attachment(network.name(), "eth" + planned.size(), plugins, JSON.createObjectNode()));
        }
        return planned;
    }

    private Attachment add(Attachment planned) throws IOException {
        var attachment = planned;
        for (var plugin : planned.plugins()) {
            attachment = new Attachment(
                    planned.network(), planned.device(), planned.plugins(), call("ADD", plugin, attachment));
        }
        return attachment;
    }

    /** Releases as much as possible. After a failure the state file stays for another attempt. */
    void delete() throws IOException {
        var state = read();
        var failures = new ArrayList<String>();
        for (var attachment : state.attachments().reversed()) {
            new ForwardRules(name(), attachment).delete();
            for (var plugin : attachment.plugins().reversed()) {
                try {
                    call("DEL", plugin, attachment);
                } catch (IOException e) {
                    failures.add(String.valueOf(e.getMessage()));
                }
            }
        }
        if (Files.exists(path())) {
            Programs.ip("netns", "delete", name());
        }
        Files.deleteIfExists(resolverFile());
        for (var name : NAME_FILES) {
            Files.deleteIfExists(stateDirectory.resolve(id + "." + name));
        }
        // A configuration that ADD rejected may never be accepted by DEL.
        if (failures.isEmpty() || !state.ready()) {
            Files.deleteIfExists(stateFile());
        }
        if (!failures.isEmpty()) {
            throw new IOException(String.join("; ", failures));
        }
    }

    private JsonNode call(String command, ObjectNode plugin, Attachment attachment) throws IOException {
        var config = plugin.deepCopy();
        if (!attachment.result().isEmpty()) {
            config.set("prevResult", attachment.result());
        }
        return programs.plugin(
                config,
                Map.ofEntries(
                        Map.entry("CNI_COMMAND", command),
                        Map.entry("CNI_CONTAINERID", id),
                        Map.entry("CNI_IFNAME", attachment.device()),
                        Map.entry("CNI_NETNS", Files.exists(path()) ? path().toString() : "")));
    }

    private State read() throws IOException {
        if (!Files.exists(stateFile())) {
            return new State(VERSION, false, List.of());
        }
        var state = JSON.readTree(stateFile().toFile());
        if (state.path("version").asInt() != VERSION) {
            throw new IOException("'%s' is corrupt or was written by a newer version.".formatted(stateFile()));
        }
        return JSON.treeToValue(state, State.class);
    }

    private void write(boolean ready, List<Attachment> attachments) throws IOException {
        var draft = stateDirectory.resolve(id + ".new");
        // Synced, because the leases of the IPAM plugins outlive a power loss.
        var state = JSON.writeValueAsBytes(new State(VERSION, ready, attachments));
        Files.write(draft, state, CREATE, WRITE, TRUNCATE_EXISTING, DSYNC);
        Files.move(draft, stateFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path stateFile() {
        return stateDirectory.resolve(id + SUFFIX);
    }

    private String name() {
        return "moorage-" + id;
    }
}
