package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.AgentRuntimes;
import io.moorage.cli.client.MasterClient;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings of a definition that do not suit the cluster's hosts, whose addresses its plugin does not know. */
record HostWarnings(MasterClient master) {
    private static final String ALLOW = "MOORAGE_PROTECT_ALLOW";
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern NETWORK = Pattern.compile(ADDRESS + "(/(3[0-2]|[12]?\\d))?");

    List<String> of(JsonNode definition) {
        return Stream.concat(localProvider(definition).stream(), allowedNetworks(definition).stream())
                .toList();
    }

    private List<String> localProvider(JsonNode pool) {
        if (!pool.path("provider").asText().equals("local") || masterHosts().count() <= 1) {
            return List.of();
        }
        return List.of(
                "The provider 'local' starts machines on the leader's host, and a leader on another host cannot find or stop them. With masters on several hosts, use another provider.");
    }

    private List<String> allowedNetworks(JsonNode engine) {
        var networks = engine.findValuesAsText(ALLOW).stream()
                .flatMap(text -> Stream.of(text.split(",", -1)))
                .map(String::strip)
                .filter(NETWORK.asMatchPredicate())
                .toList();
        if (networks.isEmpty()) {
            return List.of();
        }
        var agents = master.get("/moorage/v1/state?partial=true&omitTasks=true")
                .json()
                .path("agents")
                .valueStream()
                .map(agent -> agent.path("ip").asText());
        var included = Stream.concat(masterHosts(), agents)
                .distinct()
                .filter(ADDRESS.asMatchPredicate())
                .filter(address -> networks.stream().anyMatch(network -> contains(network, address)))
                .toList();
        return included.isEmpty()
                ? List.of()
                : List.of(
                        "%s includes masters or agents (%s). They connect on behalf of any team, so other teams may reach the engine. List only workstations."
                                .formatted(ALLOW, AgentRuntimes.hosts(included)));
    }

    private Stream<String> masterHosts() {
        return master.get("/moorage/v1/masters")
                .json()
                .path("masters")
                .valueStream()
                .map(member -> member.path("address").asText().replaceFirst(":\\d+$", ""))
                .distinct();
    }

    private static boolean contains(String network, String address) {
        var parts = network.split("/", 2);
        int hostBits = parts.length == 1 ? 0 : Integer.SIZE - Integer.parseInt(parts[1]);
        return (number(parts[0]) >> hostBits) == (number(address) >> hostBits);
    }

    private static long number(String address) {
        return Stream.of(address.split("\\.", -1))
                .mapToLong(Long::parseLong)
                .reduce(0, (high, low) -> (high << Byte.SIZE) + low);
    }
}
