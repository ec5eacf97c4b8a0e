package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Turns persistent volumes into named ones at the request of their scheduler. */
public final class VolumeAdoption {
    private VolumeAdoption() {}

    /** Starts an adoption if that is possible now. The scheduler repeats its call. */
    public static Result.Outcome handle(
            View view, VolumeController volumes, FrameworkId frameworkId, SchedulerCall.AdoptVolume call, Instant now) {
        boolean allowed = view.live()
                .framework(frameworkId)
                .filter(framework -> framework.info().roles().contains(call.role()))
                .isPresent();
        var old = view.agent(call.agentId())
                .map(agent -> agent.info().resources())
                .orElse(Resources.NONE)
                .reserved(call.role())
                .filter(kind -> kind.disk()
                        .flatMap(Disk::persistence)
                        .filter(found -> found.id().equals(call.persistenceId()))
                        .isPresent());
        if (!allowed
                || old.isEmpty()
                || view.decided().volumes().find(call.volumeId()).isPresent()) {
            return Result.Outcome.NOTHING;
        }
        long sizeMib = (long) Math.ceil(((Value.Scalar) old.special().getFirst().value()).units());
        var create = new VolumeChange.Create(
                call.role(),
                call.name(),
                sizeMib,
                call.settings(),
                new VolumeSource.Adopted(old),
                Optional.of(call.agentId()));
        if (volumes.handle(view, create, now) instanceof Result.Refusal) {
            return Result.Outcome.NOTHING;
        }
        // The request is valid, but its record must have the ID that the scheduler waits for.
        var volume = NamedVolume.create(call.volumeId(), call.role(), call.name(), now, sizeMib, call.settings())
                .edit()
                .source(Optional.of(create.source()))
                .holder(create.agent())
                .build();
        return VolumeRequests.store(view, List.of(volume));
    }

    /** Returns why volumes on these agents could not be adopted. Check it before their tasks are stopped. */
    public static Optional<String> problem(ClusterState state, List<AgentId> agents) {
        return agents.stream()
                .filter(id -> state.agent(id)
                        .filter(agent -> agent.connected() && agent.volumes().isPresent())
                        .isEmpty())
                .findFirst()
                .map(id -> "agent '%s' is disconnected or has not reported its volumes. Start it, and retry"
                        .formatted(id.value()));
    }
}
