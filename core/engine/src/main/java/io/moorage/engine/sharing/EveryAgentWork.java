package io.moorage.engine.sharing;

import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.allocation.QuotaBounds;
import io.moorage.engine.command.View;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.LiveFramework;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The workloads that run one task on every suitable agent, and therefore need room on agents that do not exist yet. */
final class EveryAgentWork {
    private final Map<FrameworkId, List<Waiting>> workloads = new LinkedHashMap<>();

    void report(FrameworkId frameworkId, SchedulerCall.ReportEveryAgent call, Instant now) {
        var own = call.workloads().stream()
                .filter(demand -> !demand.together() && !demand.revocable())
                .limit(SchedulerCall.ReportEveryAgent.WORKLOADS_MAX)
                .map(demand -> new Waiting(frameworkId, demand, 0, now))
                .toList();
        workloads.compute(frameworkId, (id, old) -> own.isEmpty() ? null : own);
    }

    void forget(FrameworkId frameworkId) {
        workloads.remove(frameworkId);
    }

    boolean isEmpty() {
        return workloads.isEmpty();
    }

    static Resources size(Waiting workload) {
        return workload.demand.shapes().getFirst().resources().flattened();
    }

    /** Returns the selected workloads that suit an empty agent, as far as they fit it together. */
    List<Waiting> on(View view, AgentInfo agent, Predicate<Waiting> selected) {
        var rules = OfferRules.of(view.config().allocation());
        var fitting = new ArrayList<Waiting>();
        var rest = agent;
        for (var workload : all().filter(selected).toList()) {
            var role = workload.demand.role();
            boolean offered = view.live()
                    .framework(workload.key.frameworkId())
                    .map(LiveFramework::info)
                    .filter(framework -> framework.roles().contains(role) && rules.mayBeOffered(framework, role, agent))
                    .isPresent();
            if (offered && workload.acceptsNew(0, agent) && Work.fitsEmpty(rest, role, size(workload))) {
                fitting.add(workload);
                rest = rest.with(rest.resources().minusUpTo(size(workload)));
            }
        }
        return fitting;
    }

    /** Returns what the workloads would take of each template, by its ID. A workload at its quota limit takes nothing. */
    Map<String, Resources> overhead(View view, List<MachineTemplate> templates) {
        if (isEmpty()) {
            return Map.of();
        }
        var axes = new Axes(templates.stream().map(MachineTemplate::agent));
        var quota = new QuotaBounds(view.state(), axes.names(), axes.zero());
        Predicate<Waiting> withinLimit =
                workload -> quota.shortLimit(workload.demand.role(), axes.plain(size(workload)))
                        .isEmpty();
        var overhead = new HashMap<String, Resources>();
        for (var template : templates) {
            on(view, template.agent(), withinLimit)
                    .forEach(workload ->
                            overhead.merge(template.id(), size(workload).scalars(), Resources::plus));
        }
        return overhead;
    }

    private Stream<Waiting> all() {
        return workloads.values().stream().flatMap(List::stream);
    }
}
