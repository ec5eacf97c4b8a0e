package io.moorage.service.engine;

import io.moorage.api.AgentId;
import io.moorage.service.engine.launch.Candidate;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.mount.VolumeKey;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.Verdict;
import io.moorage.workload.spec.TaskCandidate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Chooses the indexes of instances, and so their named volumes, in one offer round. Other apps pass through unchanged. */
final class IndexedPlacement {
    private static final Verdict ALL_HELD = new Verdict.Wait("the previous task has not terminated yet");

    private final ServiceState state;
    private final Map<AppId, FreeIndexes> apps = new HashMap<>();

    IndexedPlacement(ServiceState state) {
        this.state = state;
    }

    /** Returns a decider that sees the instance which would start on the offer's agent. */
    Decider<Candidate> wrap(Decider<Candidate> decider) {
        return Decider.named(
                decider.name(),
                (candidate, offer) -> candidate.app().indexed()
                        ? on(offer.agentId(), candidate)
                                .map(one -> decider.decide(one, offer))
                                .orElse(ALL_HELD)
                        : decider.decide(candidate, offer));
    }

    /** Constraints between instances applied when the volumes were placed, and must not lock an instance out later. */
    private Optional<Candidate> on(AgentId agent, Candidate candidate) {
        var app = candidate.app();
        var task = free(app).returnsTo(agent)
                ? new TaskCandidate(app.spec(), 1, List.of(), Stream.empty())
                : candidate.task();
        return free(app).on(agent).map(index -> new Candidate(app, task.forInstance(index), candidate.outdated()));
    }

    /** Returns the attributes to store with a new instance: those of its agent, its index and its volumes. */
    SortedMap<String, String> place(AppDefinition app, AgentOffer offer) {
        if (!app.hasNamedVolumes()) {
            return offer.attributes();
        }
        var attributes = new TreeMap<>(offer.attributes());
        int index = 0;
        if (app.indexed()) {
            index = free(app).on(offer.agentId()).orElseThrow();
            attributes.put(Instance.INDEX, Integer.toString(index));
            apps.remove(app.id());
        }
        VolumeKey.addTo(
                attributes, app.roles().role(), app.spec().forInstance(index).mounts());
        return attributes;
    }

    private FreeIndexes free(AppDefinition app) {
        return apps.computeIfAbsent(app.id(), id -> new FreeIndexes(state, app));
    }
}
