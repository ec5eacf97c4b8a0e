package io.moorage.engine.discovery;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.scheduler.SchedulerEvent.ConnectionsCounted;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveAgent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Divides an agent's counts of connections among the publishers that asked for them. Nothing is stored. */
record ConnectionCounts(View view, AddressTable table) {
    Result.Outcome route(LiveAgent agent, List<ServiceConnections> counts) {
        var roles = agent.tasks().values().stream().map(task -> task.role()).collect(Collectors.toSet());
        var byPublisher = new LinkedHashMap<FrameworkId, List<ServiceConnections>>();
        for (var count : counts.subList(0, Math.min(counts.size(), ConnectionsCounted.SERVICES_MAX))) {
            table.find(count.service())
                    .filter(published -> accepts(published.service(), roles, count))
                    .ifPresent(published -> byPublisher
                            .computeIfAbsent(published.publisher(), first -> new ArrayList<>())
                            .add(count));
        }
        var draft = new Result.Draft();
        byPublisher.forEach((id, own) -> Outbox.send(view, draft, id, new ConnectionsCounted(agent.id(), own)));
        return draft.build();
    }

    /** The final count, which can wake nothing, may follow the exit of the last caller. */
    private static boolean accepts(ServiceAddresses service, Set<Role> callers, ServiceConnections count) {
        return service.ports().stream().anyMatch(port -> port.queue().isPresent())
                && (callers.stream().anyMatch(service::isVisibleTo)
                        || count.equals(new ServiceConnections(count.service(), 0, 0, 0, 0, List.of())));
    }
}
