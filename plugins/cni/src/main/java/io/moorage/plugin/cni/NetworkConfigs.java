package io.moorage.plugin.cni;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerInfo.PortMapping;
import io.moorage.api.NamedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A directory of CNI network configurations, read again for every launch.
 *
 * @param hostIp the only address of the host at which ports are published; empty for all
 */
record NetworkConfigs(Path directory, String hostIp) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * The directory's contents.
     *
     * @param networks the plugin configurations of each network, in calling order; the first file with a name wins
     * @param problems a sentence for each unusable file
     */
    record Scan(SortedMap<String, List<ObjectNode>> networks, List<String> problems) {}

    Scan scan() {
        var scan = new Scan(new TreeMap<>(), new ArrayList<>());
        try (var files = Files.list(directory)) {
            files.filter(file -> file.toString().matches(".*\\.(conf|conflist|json)"))
                    .sorted()
                    .forEach(file -> read(file, scan));
        } catch (IOException e) {
            scan.problems().add("Cannot list the networks: %s.".formatted(e));
        }
        return scan;
    }

    private static void read(Path file, Scan scan) {
        try {
            var network = JSON.readTree(file.toFile());
            scan.networks().putIfAbsent(network.path("name").asText(), plugins(network));
        } catch (IOException e) {
            var cause = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
            scan.problems().add("Cannot use '%s': %s.".formatted(file, cause));
        }
    }

    private static List<ObjectNode> plugins(JsonNode network) throws IOException {
        var plugins = new ArrayList<ObjectNode>();
        for (var plugin :
                network.has("plugins") ? network.path("plugins").valueStream().toList() : List.of(network)) {
            if (!(plugin instanceof ObjectNode config)
                    || !config.path("type").asText().matches("\\w[\\w.-]*")) {
                throw new IOException("each plugin needs a 'type', the file name of its program");
            }
            plugins.add(config.deepCopy()
                    .put("name", network.path("name").asText())
                    .put("cniVersion", network.path("cniVersion").asText("0.3.1")));
        }
        if (plugins.isEmpty() || !network.path("name").isTextual()) {
            throw new IOException("a network needs a 'name' and at least one plugin");
        }
        return plugins;
    }

    /** Returns a network's plugin configurations with a task's labels and ports, as CNI's CONVENTIONS.md places them. */
    List<ObjectNode> resolve(NamedNetwork network, List<PortMapping> ports) throws IOException {
        var scan = scan();
        var plugins = scan.networks().get(network.name());
        if (plugins == null) {
            throw new IOException("Network '%s' is not defined in '%s', which has %s. %s"
                    .formatted(network.name(), directory, scan.networks().keySet(), String.join(" ", scan.problems()))
                    .strip());
        }
        var mappers = plugins.stream()
                .filter(plugin -> plugin.at("/capabilities/portMappings").asBoolean())
                .toList();
        if (mappers.isEmpty() && !ports.isEmpty()) {
            throw new IOException(
                    "Network '%s' cannot map host ports. Add the 'portmap' plugin to it, or remove 'hostPort'."
                            .formatted(network.name()));
        }
        for (var mapper : mappers) {
            var mappings = mapper.withObject("/runtimeConfig").putArray("portMappings");
            for (var port : ports) {
                for (var protocol : port.protocol().toLowerCase(Locale.ROOT).split(",", -1)) {
                    mappings.addObject()
                            .put("hostIP", hostIp)
                            .put("hostPort", port.hostPort())
                            .put("containerPort", port.containerPort())
                            .put("protocol", protocol);
                }
            }
        }
        for (var plugin : plugins) {
            network.labels()
                    .forEach((key, value) -> plugin.withArray("/args/cni/labels")
                            .addObject()
                            .put("key", key)
                            .put("value", value));
        }
        return plugins;
    }
}
