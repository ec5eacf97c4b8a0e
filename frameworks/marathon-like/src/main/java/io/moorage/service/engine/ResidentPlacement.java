package io.moorage.service.engine;

import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.service.engine.launch.Candidate;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.spec.TaskCandidate;
import io.moorage.workload.volume.VolumeRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds persistent volumes to the matching and launching of one offer round. Other apps pass through unchanged. */
final class ResidentPlacement {
    private final ServiceState state;
    private final Turn turn;
    private final Map<AppId, ResidentVolumes> apps = new HashMap<>();

    ResidentPlacement(ServiceState state, Turn turn) {
        this.state = state;
        this.turn = turn;
    }

    ResidentVolumes of(AppDefinition app) {
        return apps.computeIfAbsent(app.id(), id -> new ResidentVolumes(state, app));
    }

    OfferMatcher<Candidate> matcher(List<Decider<Candidate>> deciders) {
        return new OfferMatcher<>(state.volumes()
                .deciders(
                        (candidate, offer) -> request(candidate.app(), offer),
                        deciders.stream()
                                .map(decider -> Decider.<Candidate>named(
                                        decider.name(),
                                        (candidate, offer) -> decider.decide(on(offer, candidate), offer)))
                                .toList()));
    }

    /** Returns whether an instance on this agent would return to existing volumes. */
    boolean returns(AppDefinition app, AgentOffer offer) {
        return request(app, offer)
                .map(VolumeRequest::key)
                .flatMap(state.volumes()::find)
                .isPresent();
    }

    /** Constraints between instances applied when the volumes were placed, and must not lock an instance out later. */
    private Candidate on(AgentOffer offer, Candidate candidate) {
        var app = candidate.app();
        return returns(app, offer)
                ? new Candidate(app, new TaskCandidate(app.spec(), 1, List.of(), Stream.empty()), candidate.outdated())
                : candidate;
    }

    private Optional<VolumeRequest> request(AppDefinition app, AgentOffer offer) {
        return app.resident() ? Optional.of(of(app).requestOn(offer)) : Optional.empty();
    }

    TaskInfo attach(AppDefinition app, Instance instance, AgentOffer offer, TaskInfo task) {
        return request(app, offer)
                .map(request -> bind(instance, request, state.volumes().attach(turn, request, offer, task)))
                .orElse(task);
    }

    SchedulerCall.LaunchGroup attach(
            AppDefinition app, Instance instance, AgentOffer offer, SchedulerCall.LaunchGroup group) {
        return request(app, offer)
                .map(request -> bind(instance, request, state.volumes().attach(turn, request, offer, group)))
                .orElse(group);
    }

    private <T> T bind(Instance instance, VolumeRequest request, T launch) {
        state.put(instance.withDetails(
                instance.details().boundTo(state.volumes().find(request.key()).orElseThrow())));
        apps.remove(instance.appId());
        return launch;
    }
}
