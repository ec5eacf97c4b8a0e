package io.moorage.plugin.cni;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A namespace's interface in one network. The field names are part of the state file's format.
 *
 * @param plugins the configurations that ADD received; DEL needs them even if the network's file has changed
 * @param result the output of the last successful ADD; an empty object before that
 */
record Attachment(String network, String device, List<ObjectNode> plugins, JsonNode result) {
    /** Returns the IP addresses. Results before CNI 0.3 have one field for each IP version. */
    List<String> addresses() {
        return Stream.concat(
                        result.path("ips").valueStream().map(ip -> ip.path("address")),
                        Stream.of(result.at("/ip4/ip"), result.at("/ip6/ip")))
                .filter(JsonNode::isTextual)
                .map(cidr -> cidr.asText().replaceFirst("/.*", ""))
                .toList();
    }

    /** Returns the contents of resolv.conf, if the network has name servers. */
    Optional<String> resolverConfig() {
        var dns = result.path("dns");
        if (dns.path("nameservers").isEmpty()) {
            return Optional.empty();
        }
        var lines = new ArrayList<String>();
        dns.path("nameservers").forEach(server -> lines.add("nameserver " + server.asText()));
        if (dns.has("domain")) {
            lines.add("domain " + dns.path("domain").asText());
        }
        for (var key : List.of("search", "options")) {
            if (!dns.path(key).isEmpty()) {
                lines.add(dns.path(key)
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(" ", key + " ", "")));
            }
        }
        return Optional.of(String.join("\n", lines) + "\n");
    }
}
