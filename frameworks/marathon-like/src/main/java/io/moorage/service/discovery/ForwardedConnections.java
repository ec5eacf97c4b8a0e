package io.moorage.service.discovery;

import io.moorage.api.AgentId;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.service.model.AppId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The addresses to which agents have last reported an open connection. Nothing is stored, because agents repeat them. */
final class ForwardedConnections {
    /** A forwarder keeps its connections while its agent restarts or is cut off from the master. */
    private static final Duration SILENCE_MAX = Duration.ofMinutes(2);

    private record Report(Set<Address> inUse, Instant at) {}

    private final Map<AppId, Map<AgentId, Report>> reports = new HashMap<>();

    void counted(AppId app, AgentId agent, ServiceConnections count, Instant now) {
        var byAgent = reports.computeIfAbsent(app, first -> new HashMap<>());
        if (count.inUse().isEmpty()) {
            byAgent.remove(agent);
        } else if (byAgent.put(agent, new Report(Set.copyOf(count.inUse()), now)) == null) {
            byAgent.values().removeIf(report -> isExpired(report, now));
        }
    }

    void remove(AppId app) {
        reports.remove(app);
    }

    /** Returns whether a connection to one of the addresses is open. */
    boolean uses(AppId app, List<Address> addresses, Instant now) {
        return reports.getOrDefault(app, Map.of()).values().stream()
                .anyMatch(
                        report -> !isExpired(report, now) && addresses.stream().anyMatch(report.inUse()::contains));
    }

    private static boolean isExpired(Report report, Instant now) {
        return report.at().plus(SILENCE_MAX).isBefore(now);
    }
}
