package io.moorage.engine.volumes;

import io.moorage.api.FrameworkId;
import io.moorage.api.VolumeMount;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.resource.CountedResources;
import io.moorage.engine.command.View;
import io.moorage.engine.sharing.AgentNeeds;
import io.moorage.engine.sharing.AgentSuitability;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds volumes whose workloads can no longer start on the holder, usually because an update changed their constraints or resources.
 *
 * @param demands the waiting work of each framework, by workload
 */
record WaitingUsers(View view, Map<FrameworkId, ? extends Map<String, Demand>> demands, Instant now) {
    /** Gives the holder time to make room, and a person time to undo a mistake. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Returns the volume's group with what its workloads need now, if no task mounts it and it needs another agent. */
    Optional<List<NamedVolume>> stranded(NamedVolume volume) {
        var holder = VolumeFacts.holder(view.state(), volume).orElse(null);
        if (holder == null
                || volume.users().stream()
                        .noneMatch(user -> shape(volume, user)
                                .filter(shape -> excludes(holder, volume, user, shape))
                                .isPresent())
                || volume.lastEvent(NamedVolume.Event.Kind.MOVED)
                        .filter(moved -> !VolumeFacts.elapsed(PATIENCE, moved.at(), now))
                        .isPresent()) {
            return Optional.empty();
        }
        var group = VolumeMoves.group(view.state(), volume);
        return group.stream()
                        .flatMap(member -> VolumeFacts.tasks(view.state(), member))
                        .findAny()
                        .isPresent()
                ? Optional.empty()
                : Optional.of(group.stream()
                        .map(member -> member.edit()
                                .users(member.users().stream()
                                        .map(user -> updated(member, user))
                                        .toList())
                                .build())
                        .toList());
    }

    /** Returns a workload that has mounted the volume and waits to start another task with it, for example after a crash. */
    Optional<String> restarting(NamedVolume volume) {
        return volume.users().stream()
                .filter(user -> demand(volume, user).isPresent())
                .map(user -> user.placement().workload())
                .findFirst();
    }

    private Optional<Demand> demand(NamedVolume volume, User user) {
        return Optional.ofNullable(demands.get(user.frameworkId()))
                .<Demand>map(own -> own.get(user.placement().workload()))
                .filter(demand -> demand.role().equals(volume.role())
                        && demand.shapes().stream()
                                .anyMatch(shape -> shape.agents()
                                        .only()
                                        .equals(volume.holder().stream().toList())));
    }

    /** Returns the workload's tasks that wait for the holder. */
    private Optional<Shape> shape(NamedVolume volume, User user) {
        return demand(volume, user)
                .filter(demand -> !demand.together()
                        && !demand.revocable()
                        && !demand.since().isAfter(now.minus(PATIENCE)))
                .map(demand -> demand.shapes().getFirst());
    }

    /** A task that has not grown waits for its turn on a busy holder, which is cheaper than a move. */
    private boolean excludes(LiveAgent holder, NamedVolume volume, User user, Shape shape) {
        var need = view.decided().clusterResources().without(shape.resources().scalars());
        boolean fits = user.resources().contains(need)
                ? AgentSuitability.fitsEmpty(holder.info(), volume.role(), need)
                : CountedResources.asAmounts(holder.unused().allocatableTo(volume.role()))
                        .contains(need);
        return !fits
                || view.decided()
                        .framework(user.frameworkId())
                        .filter(framework -> !AgentSuitability.of(view.state(), view.config())
                                .suitsIfListed(
                                        framework.info(), new AgentNeeds(volume.role(), shape.agents()), holder.info()))
                        .isPresent();
    }

    private User updated(NamedVolume volume, User user) {
        return shape(volume, user)
                .map(shape -> new User(
                        user.frameworkId(),
                        new VolumeMount.Placement(
                                user.placement().workload(),
                                shape.agents().constraints(),
                                user.placement().distinct(),
                                Optional.of(user.placement()
                                        .rules()
                                        .excluding(shape.agents().except()))),
                        shape.resources().scalars(),
                        shape.agents().runtimes().stream().findFirst().orElse(user.runtime()),
                        user.mounted(),
                        true,
                        user.ownsSettings()))
                .orElse(user);
    }
}
