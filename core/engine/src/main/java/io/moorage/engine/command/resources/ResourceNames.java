package io.moorage.engine.command.resources;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.ResourceRules;
import io.moorage.api.Resources;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.tenancy.KnownResources;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterResources;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.Capabilities;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Stores the names of custom resources, so that they stay known while an agent is down or a node pool is empty. */
public final class ResourceNames {
    private final Set<AgentId> unrecorded = new LinkedHashSet<>();

    /** Returns the resources that definitions may request. It takes time in proportion to the number of agents. */
    public static KnownResources known(ClusterState state) {
        var cluster = state.decided().clusterResources();
        var names = new TreeSet<String>();
        cluster.brought().values().forEach(names::addAll);
        Stream.concat(
                        state.decided().agents().values().stream()
                                .filter(agent -> !agent.gone())
                                .map(AdmittedAgent::resources),
                        state.agents().stream().map(agent -> agent.info().resources()))
                .flatMap(ClusterResources::customNames)
                .forEach(names::add);
        return new KnownResources(
                List.copyOf(names), List.copyOf(cluster.totals().keySet()));
    }

    /** Replaces the names of a framework's node pools. */
    public static void ofPools(View view, Result.Draft draft, FrameworkId id, List<MachineTemplate> templates) {
        store(
                view,
                draft,
                id.value(),
                templates.stream()
                        .flatMap(template ->
                                ClusterResources.customNames(template.agent().resources())));
    }

    public void follow(Change change) {
        if (change instanceof LiveChange.AgentConnected connected
                && !Resources.BUILT_IN.containsAll(
                        connected.info().resources().flattened().byName().keySet())) {
            unrecorded.add(connected.agentId());
        }
    }

    /** Ends a turn. An agent keeps its earlier names, because a failing plugin withdraws its resource. */
    public Result.Outcome settle(View view) {
        if (unrecorded.isEmpty() || !view.capabilities().allMastersHave(Capabilities.CLUSTER_RESOURCES)) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        unrecorded.stream().flatMap(id -> view.agent(id).stream()).forEach(agent -> {
            var admitted =
                    view.decided().agent(agent.id()).orElseThrow().resources().flattened();
            var gained = ClusterResources.customNames(agent.info().resources())
                    .filter(name -> !admitted.byName().containsKey(name));
            var source = agent.id().value();
            store(view, draft, source, Stream.concat(stored(view, source).stream(), gained));
        });
        unrecorded.clear();
        return draft.build();
    }

    private static void store(View view, Result.Draft draft, String source, Stream<String> names) {
        var sorted =
                names.distinct().sorted().limit(ResourceRules.RESOURCES_MAX).toList();
        if (!sorted.equals(stored(view, source))
                && view.capabilities().allMastersHave(Capabilities.CLUSTER_RESOURCES)) {
            draft.change(new DurableChange.ResourceNamesReported(source, sorted));
        }
    }

    private static List<String> stored(View view, String source) {
        return view.decided().clusterResources().brought().getOrDefault(source, List.of());
    }
}
