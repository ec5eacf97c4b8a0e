package io.moorage.engine.sharing;

import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.allocation.QuotaBounds;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.RoleLineage;
import io.moorage.link.WorkloadName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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

    /** Returns whether the task is an instance of a reported workload. Its label alone proves nothing, because any user can set it. */
    boolean includes(View view, LiveTask task) {
        var own = workloads.get(task.key().frameworkId());
        return own != null
                && task.auxiliary()
                && Optional.ofNullable(
                                view.decided().frameworks().get(task.key().frameworkId()))
                        .filter(framework -> framework.plugin().isPresent())
                        .map(framework ->
                                WorkloadName.of(framework.traits(), task.info()).id())
                        .filter(id -> own.stream()
                                .anyMatch(workload -> workload.key.id().equals(id)))
                        .isPresent();
    }

    boolean isEmpty() {
        return workloads.isEmpty();
    }

    static Resources size(Waiting workload) {
        return workload.demand.shapes().getFirst().resources().flattened();
    }

    /** Returns a function from an empty agent to the workloads that it keeps room for. It is valid until the state changes. */
    Function<LiveAgent, List<Waiting>> on(View view, DemandTable demands) {
        var choice = new Choice(view, demands);
        var suitability = AgentSuitability.of(view);
        return agent -> choice.on(agent.info(), (framework, needs) -> suitability.suits(framework, needs, agent));
    }

    /** Returns what the workloads would take of each template, by its ID. */
    Map<String, Resources> overhead(View view, DemandTable demands, List<MachineTemplate> templates) {
        var choice = new Choice(view, demands);
        var suitability = AgentSuitability.of(view);
        var overhead = new HashMap<String, Resources>();
        for (var template : templates) {
            choice.on(
                            template.agent(),
                            (framework, needs) -> suitability.suitsTemplate(framework, needs, template.agent()))
                    .forEach(workload ->
                            overhead.merge(template.id(), size(workload).scalars(), Resources::plus));
        }
        return overhead;
    }

    private final class Choice {
        private final View view;
        private final DemandTable demands;
        private @Nullable QuotaBounds quota;
        private @Nullable Set<Resources> waitingSizes;

        Choice(View view, DemandTable demands) {
            this.view = view;
            this.demands = demands;
        }

        /** Roles without a limit go first. */
        List<Waiting> on(AgentInfo agent, BiPredicate<FrameworkInfo, AgentNeeds> suits) {
            var suitable = workloads.values().stream()
                    .flatMap(List::stream)
                    .filter(workload -> framework(workload)
                            .filter(info -> suits.test(info, workload.agentNeeds(0)))
                            .isPresent())
                    .sorted(Comparator.comparing(this::isLimited))
                    .toList();
            var kept = new ArrayList<Waiting>();
            var rest = agent;
            for (var workload : suitable) {
                if (AgentSuitability.fitsEmpty(rest, workload.demand.role(), size(workload))
                        && (!isLimited(workload) || (withinLimit(workload, kept) && !excludesWork(workload, rest)))) {
                    kept.add(workload);
                    rest = rest.with(rest.resources().minusUpTo(size(workload)));
                }
            }
            return kept;
        }

        /** Returns the workload's framework, unless that has left the role. */
        private Optional<FrameworkInfo> framework(Waiting workload) {
            return view.live()
                    .framework(workload.key.frameworkId())
                    .map(LiveFramework::info)
                    .filter(info -> info.roles().contains(workload.demand.role()));
        }

        private boolean isLimited(Waiting workload) {
            return RoleLineage.of(workload.demand.role())
                    .anyMatch(
                            role -> !view.decided().role(role).quota().limits().isEmpty());
        }

        private boolean withinLimit(Waiting workload, List<Waiting> kept) {
            var role = workload.demand.role();
            var need = kept.stream()
                    .filter(other -> other.demand.role().equals(role))
                    .map(EveryAgentWork::size)
                    .reduce(size(workload), Resources::plus);
            var names = List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS);
            if (quota == null) {
                quota = new QuotaBounds(view.state(), names, new long[names.size()]);
            }
            return quota.shortLimit(
                            role, names.stream().mapToLong(need::thousandths).toArray())
                    .isEmpty();
        }

        /** Room that is only kept uses no quota, so a tenant could otherwise stop all renting at no cost. */
        private boolean excludesWork(Waiting workload, AgentInfo agent) {
            if (waitingSizes == null) {
                waitingSizes = demands.published().values().stream()
                        .flatMap(own -> own.values().stream())
                        .filter(demand -> !demand.revocable())
                        .flatMap(demand -> demand.shapes().stream())
                        .filter(shape -> shape.agents().only().isEmpty())
                        .map(shape -> shape.resources().scalars())
                        .collect(Collectors.toSet());
            }
            var with = agent.resources().nonRevocable().flattened();
            var without = with.minusUpTo(size(workload));
            return waitingSizes.stream().anyMatch(size -> with.contains(size) && !without.contains(size));
        }
    }
}
