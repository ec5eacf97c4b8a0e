package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.volume.DataLoss;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.NamedVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.State;
import io.moorage.link.volume.NamedVolumeBuilder;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles one client's request about a named volume. */
record VolumeRequests(
        View view,
        VolumeRecovery recovery,
        WaitingUsers waiting,
        boolean hasStore,
        VolumeChange.ByClient request,
        Instant now) {
    private static final String NO_COPY = "that agent is disconnected or has no such copy";
    private static final String AWAITED = "that copy is being restored";
    private static final int LISTED_MAX = 5;

    /** Returns the changes that store those records that differ, with a log line for each new event. */
    static Result.Outcome store(View view, Collection<NamedVolume> volumes) {
        var draft = new Result.Draft();
        for (var volume : volumes) {
            var old = view.decided().volumes().find(volume.id());
            if (!old.equals(Optional.of(volume))) {
                draft.change(new DurableChange.VolumeSet(volume));
                old.ifPresent(before -> volume.events().stream()
                        .filter(event -> !before.events().contains(event))
                        .forEach(event -> draft.effect(new Effect.Note(
                                "Role '%s': %s".formatted(volume.role().value(), event.message())))));
            }
        }
        return draft.build();
    }

    static NamedVolume newVolume(
            View view, Role role, String name, long sizeMib, VolumeSettings settings, Instant now) {
        return NamedVolume.create(
                VolumeFacts.newId(
                        view, now, role, name, view.decided().volumes().all().size()),
                role,
                name,
                now,
                sizeMib,
                settings);
    }

    /** Until the holder confirms a changed lease, it may follow either one. */
    static NamedVolume changed(NamedVolume volume, long sizeMib, VolumeSettings settings) {
        var leases = List.of(settings.lease(), volume.enforcedLease());
        var longer = leases.contains(Duration.ZERO) ? Duration.ZERO : Collections.max(leases);
        return volume.edit()
                .sizeMib(sizeMib)
                .settings(settings)
                .users(volume.users().stream()
                        .map(user -> user.withOwnsSettings(user.ownsSettings() && settings.equals(volume.settings())))
                        .toList())
                .enforcedLease(volume.fencedUntil().isPresent() ? volume.enforcedLease() : longer)
                .build();
    }

    Result handle() {
        return switch (request) {
            case VolumeChange.Create create ->
                view.decided()
                        .volumes()
                        .find(create.role(), create.name())
                        .filter(volume -> volume.isPlaceholder(view.epoch().clusterId())
                                && create.source() instanceof VolumeSource.Empty)
                        .map(volume -> startEmpty(volume, create))
                        .orElseGet(() -> ifNameIsFree(() -> create(create)));
            case VolumeChange.Undestroy undestroy -> undestroy(undestroy);
            case VolumeChange.Delete delete -> ifKnown(delete.volumeId(), this::delete);
            case VolumeChange.DeleteCopy delete -> ifKnown(delete.volumeId(), volume -> deleteCopy(volume, delete));
            case VolumeChange.Update update ->
                ifFound(volume -> define(changed(volume, update.sizeMib(), update.settings())));
            case VolumeChange.Snapshot snapshot -> ifFound(this::snapshot);
            case VolumeChange.Move move -> ifFound(volume -> move(volume, move.target()));
            case VolumeChange.Recover recover -> ifFound(volume -> recover(volume, recover));
            case VolumeChange.Destroy destroy ->
                ifFound(volume -> confirmed(destroy(volume), "destroy", lostWith(volume), destroy.lose()));
        };
    }

    private Result ifFound(Function<NamedVolume, Result> action) {
        return view.decided()
                .volumes()
                .find(request.role(), request.name())
                .map(action)
                .orElseGet(() -> refuse(
                        RefusalCode.CALLER_NOT_FOUND,
                        "role '%s' has no such volume. Run 'moor volume list'"
                                .formatted(request.role().value())));
    }

    private Result ifKnown(String id, Function<NamedVolume, Result> action) {
        return view.decided()
                .volumes()
                .find(id)
                .filter(volume ->
                        volume.role().equals(request.role()) && volume.name().equals(request.name()))
                .map(action)
                .orElseGet(() -> refuse(RefusalCode.CALLER_NOT_FOUND, "it no longer exists. Run 'moor volume list'"));
    }

    /** Other refusals come first, so that nobody confirms a request that then fails. */
    private Result confirmed(Result result, String action, List<DataLoss> losses, Set<String> lose) {
        return result instanceof Result.Refusal
                ? result
                : Result.Refusal.unlessNamed("%s volume '%s'".formatted(action, request.name()), losses, lose)
                        .orElse(result);
    }

    private Result ifNameIsFree(Supplier<Result> action) {
        return view.decided().volumes().find(request.role(), request.name()).isPresent()
                ? conflict("a volume of that name exists")
                : action.get();
    }

    private Result conflict(String cause) {
        return refuse(RefusalCode.CALLER_STALE, cause);
    }

    private Result refuse(RefusalCode code, String cause) {
        var action = switch (request) {
            case VolumeChange.Create c -> "create";
            case VolumeChange.Undestroy c -> "restore";
            case VolumeChange.Update c -> "change";
            case VolumeChange.Snapshot c -> "take a snapshot of";
            case VolumeChange.Move c -> "move";
            case VolumeChange.Recover c -> "recover";
            case VolumeChange.Destroy c -> "destroy";
            case VolumeChange.Delete c -> "delete";
            case VolumeChange.DeleteCopy c -> "delete a copy of";
        };
        return new Result.Refusal(code, "Cannot %s volume '%.100s': %s.".formatted(action, request.name(), cause));
    }

    private Result define(NamedVolume volume) {
        var invalid = VolumeLimits.definitionProblem(volume.name(), volume.sizeMib(), volume.settings());
        if (invalid.isPresent()) {
            return refuse(RefusalCode.CALLER_INVALID, invalid.get());
        }
        var all = List.of(volume);
        return VolumeLimits.quotaProblem(view.state(), volume.role(), all)
                .or(() -> NamedVolumes.agentsOf(volume).stream()
                        .flatMap(id -> view
                                .agent(id)
                                .flatMap(agent -> VolumeLimits.roomProblem(view.state(), agent, all, Resources.NONE))
                                .stream())
                        .findFirst())
                .map(this::conflict)
                .orElseGet(() -> store(view, all));
    }

    /** A person need not wait for the store. */
    private Result startEmpty(NamedVolume placeholder, VolumeChange.Create create) {
        return create(
                changed(placeholder, create.sizeMib(), create.settings())
                        .edit()
                        .unconfirmed(false)
                        .build(),
                create);
    }

    private Result create(VolumeChange.Create create) {
        return create(newVolume(view, create.role(), create.name(), create.sizeMib(), create.settings(), now), create);
    }

    private Result create(NamedVolume empty, VolumeChange.Create create) {
        var volume = empty.edit()
                .source(Optional.of(create.source()))
                .holder(create.agent())
                .build();
        return sourceProblem(volume, create.source(), create.agent())
                .or(() -> create.agent()
                        .filter(id -> !(create.source() instanceof VolumeSource.Adopted
                                || create.source() instanceof VolumeSource.KeptCopy))
                        .flatMap(placement(List.of(volume))::problem))
                .map(this::conflict)
                .orElseGet(() -> define(volume));
    }

    private VolumePlacement placement(List<NamedVolume> group) {
        return new VolumePlacement(view.state(), view.config(), group);
    }

    private Optional<String> sourceProblem(NamedVolume volume, VolumeSource source, Optional<AgentId> target) {
        var agent = target.flatMap(view::agent)
                .filter(live -> live.connected() && live.volumes().isPresent());
        return switch (source) {
            case VolumeSource.Empty empty -> Optional.empty();
            case VolumeSource.Moved moved -> Optional.of("only the master commits a move");
            case VolumeSource.Snapshot from ->
                unless(
                        view.decided()
                                        .volumes()
                                        .find(from.volumeId())
                                        .filter(origin -> Environment.mayCopyVolume(origin.role(), volume.role()))
                                        .isPresent()
                                && VolumeRecovery.find(view, from).isPresent(),
                        "the role has no such snapshot. Run 'moor volume snapshots NAME'");
            case VolumeSource.KeptCopy copy ->
                agent.map(live -> copyProblem(volume, copy, live)).orElse(Optional.of(NO_COPY));
            case VolumeSource.Adopted(Resources old) ->
                unless(
                        old.persistentVolumes().equals(old)
                                && old.special().size() == 1
                                && old.reserved(volume.role()).equals(old)
                                && agent.filter(live -> live.unused().contains(old)
                                                && !live.used().contains(old)
                                                && view.decided().volumes().on(live.id()).stream()
                                                        .noneMatch(other ->
                                                                other.source().equals(Optional.of(source))))
                                        .isPresent(),
                        "the persistent volume must belong to the role, be unused, and be on a connected agent that supports named volumes");
        };
    }

    private Optional<String> copyProblem(NamedVolume volume, VolumeSource.KeptCopy copy, LiveAgent agent) {
        var id = copy.volumeId().orElse(volume.id());
        boolean present = copy.volumeId().isEmpty()
                ? VolumeFacts.generations(agent, id).anyMatch(found -> found == copy.generation())
                : KeptCopy.on(view.state(), agent.id())
                        .anyMatch(kept -> kept.volume().id().equals(id)
                                && kept.volume().role().equals(volume.role())
                                && kept.generation() == copy.generation());
        return unless(present, NO_COPY)
                .or(() -> copy.volumeId().flatMap(any -> takingProblem(agent, id, copy.generation())))
                .or(() -> unless(!KeptCopy.isAwaited(view.state(), agent.id(), id, copy.generation()), AWAITED));
    }

    /** Returns why a copy cannot be taken from its volume. */
    private static Optional<String> takingProblem(LiveAgent agent, String volumeId, long generation) {
        return unless(
                        agent.volumes()
                                .flatMap(all -> all.find(volumeId, generation, VolumeCopy.State.KEPT))
                                .isPresent(),
                        "that copy may have the volume's newest data. Recover or destroy the volume first")
                .or(() -> unless(
                        RetainedVolumes.deletesCopies(agent),
                        "agent '%s' is older than release 0.6. Upgrade it"
                                .formatted(agent.info().hostname())));
    }

    private static Optional<String> unless(boolean condition, String problem) {
        return condition ? Optional.empty() : Optional.of(problem);
    }

    private Result unavailable(NamedVolume volume) {
        return conflict(
                switch (volume.state()) {
                    case UNPLACED -> "no task has mounted it yet";
                    case READY ->
                        "its agent is disconnected, or is still preparing a volume of the same task. Try again later";
                    case MOVING, RESTORING -> "it is being moved or restored. Try again when it is ready";
                    case LOST, DESTROYED -> "it is lost. Run 'moor volume recover %s'".formatted(volume.name());
                });
    }

    private Result snapshot(NamedVolume volume) {
        if (!hasStore) {
            return conflict("the masters have just started, or lack the plugin of their store");
        }
        return volume.state() == State.READY
                        && VolumeFacts.holder(view.state(), volume).isPresent()
                ? store(view, VolumeSnapshots.request(view, volume, false, now))
                : unavailable(volume);
    }

    private Result move(NamedVolume volume, Optional<AgentId> target) {
        if (target.filter(volume::heldBy).isPresent()) {
            return store(
                    view,
                    volume.move().isPresent()
                            ? VolumeMoves.fail(view, volume, "the move was cancelled", now)
                            : List.of());
        }
        if (volume.move().isPresent()) {
            return target.map(volume::movingTo).orElse(true) ? Result.Outcome.NOTHING : moving();
        }
        var linked = VolumeMoves.group(view.state(), volume);
        var group = target.isPresent() ? forChosenAgent(linked) : linked;
        if (!VolumeMoves.canStart(view.state(), group)) {
            return unavailable(volume);
        }
        var placement = placement(group);
        var step = target.isPresent()
                ? new VolumePlacement.Step(
                        group, target, placement.problem(target.get()).orElse(""))
                : placement.choose(agent -> true);
        return step.obstacle().isEmpty()
                ? store(view, VolumeMoves.start(view, group, step.target().orElseThrow(), now))
                : conflict(step.obstacle());
    }

    /** A stopped workload may have been changed or removed since its last launch, so it cannot overrule a person. */
    private List<NamedVolume> forChosenAgent(List<NamedVolume> group) {
        return group.stream()
                .map(member -> HolderReports.withCurrentUsers(view, member))
                .toList();
    }

    private Result moving() {
        return conflict("it is moving. Wait, or cancel that by moving it to its current agent");
    }

    private Result recover(NamedVolume volume, VolumeChange.Recover recover) {
        if (volume.move().isPresent()) {
            return moving();
        }
        var doubt = recover.force() ? Optional.<String>empty() : reasonToKeep(volume);
        var problem = doubt.map(cause -> cause + ". To replace its data anyway, add --force")
                .or(() -> recover.source().flatMap(source -> sourceProblem(volume, source, recover.target())));
        if (problem.isPresent()) {
            return conflict(problem.get());
        }
        var holder = VolumeFacts.holder(view.state(), volume).map(LiveAgent::id);
        var group = VolumeFacts.group(view.state(), volume).stream()
                .filter(member -> holder.isEmpty() || member.equals(volume) || (volume.lost() && member.lost()))
                .toList();
        if (recover.source()
                .or(() -> VolumeRecovery.defaultSource(volume, group))
                .isEmpty()) {
            return conflict("it has no intact snapshot. Wait for its agent, or use --copy-on AGENT or --empty");
        }
        var next = recover.source()
                .map(source -> List.of(recovery.nextGeneration(view, volume, source, now)))
                .orElseGet(() -> recovery.fromSnapshots(view, group, now));
        var target = recover.target()
                .or(() -> holder.filter(id -> view.state().whyNotOffered(id).isEmpty()));
        boolean inPlace = holder.isPresent() && holder.equals(target);
        if (!inPlace
                && recover.source()
                        .filter(VolumeSource.KeptCopy.class::isInstance)
                        .isEmpty()) {
            var obstacle = target.flatMap(placement(forChosenAgent(next))::problem);
            if (obstacle.isPresent()) {
                return conflict(obstacle.get());
            }
        }
        // A connected holder keeps its copy, so only the writes on a disconnected one are given up.
        var losses = group.stream()
                .filter(member -> holder.isEmpty() && AgentRemovals.hasLatestWrites(member))
                .flatMap(member -> next.stream()
                        .filter(recovered -> recovered.id().equals(member.id()))
                        .map(recovered -> AgentRemovals.latestWrites(member, recovered.source(), now)))
                .toList();
        // A holder stops the tasks of its old copy before it builds the new one, so it need not wait for its own lease.
        var assigned = next.stream()
                .map(member -> assign(member, target)
                        .fencedUntil(inPlace ? volume.fencedUntil() : member.fencedUntil())
                        .build())
                .toList();
        return confirmed(store(view, assigned), "recover", losses, recover.lose());
    }

    private NamedVolumeBuilder assign(NamedVolume volume, Optional<AgentId> target) {
        long highest = target.flatMap(view::agent).stream()
                .flatMapToLong(agent -> VolumeFacts.generations(agent, volume))
                .max()
                .orElse(0);
        return volume.edit().holder(target).generation(Math.max(volume.generation(), highest + 1));
    }

    private Optional<String> reasonToKeep(NamedVolume volume) {
        if (VolumeFacts.anyUnconfirmed(view.state(), volume)) {
            return Optional.of("the masters were restored, and have not yet compared it with the store");
        }
        boolean building =
                volume.source().filter(VolumeSource.Snapshot.class::isInstance).isPresent();
        return unless(
                volume.lost()
                        || building
                        || VolumeFacts.holder(view.state(), volume).isEmpty(),
                "its agent is connected and has the current data");
    }

    private Result destroy(NamedVolume volume) {
        if (!volume.claims().isEmpty()) {
            return conflict(
                    "the definition of '%s' mounts it, and would get an empty volume. Remove that workload or its mount first"
                            .formatted(volume.claims().getFirst().claim().workload()));
        }
        if (volume.move().isPresent()) {
            return moving();
        }
        if (volume.source()
                        .filter(source ->
                                source instanceof VolumeSource.Adopted || source instanceof VolumeSource.Moved)
                        .isPresent()
                && VolumeFacts.holder(view.state(), volume).isPresent()) {
            return unavailable(volume);
        }
        if (!volume.lost()
                && volume.users().stream().anyMatch(NamedVolume.User::running)
                && volume.holder().filter(view.live().awaited()::containsKey).isPresent()) {
            return conflict(
                    "a task may mount it, and its agent has not registered with the new leader yet. Try again later");
        }
        // Agents keep the copies of a volume that is lost or has a source.
        var source = volume.source().filter(any -> volume.holder().isEmpty() && volume.generation() == 1);
        return VolumeFacts.unacknowledgedTasks(view.state(), volume)
                .findFirst()
                .map(task -> conflict(
                        "task '%s' mounts it. Remove it from its workloads, and wait until their tasks have stopped"
                                .formatted(task.key().taskId().value())))
                .or(() -> waiting.restarting(volume)
                        .map(workload -> conflict(
                                "workload '%s' is about to start, and would get an empty volume. Stop or remove it first"
                                        .formatted(workload))))
                .orElseGet(() -> store(
                        view,
                        List.of(volume.edit()
                                .destroyedAt(Optional.of(now))
                                .lost(false)
                                .source(source)
                                .snapshotRequest(Optional.empty())
                                .build())));
    }

    /** Returns what a request to destroy the volume gives up without naming it, or cannot promise to keep. */
    private List<DataLoss> lostWith(NamedVolume volume) {
        boolean outOfReach = volume.holder().isPresent()
                && !volume.users().isEmpty()
                && (volume.lost() || VolumeFacts.holder(view.state(), volume).isEmpty());
        return Stream.concat(
                        Stream.of(new DataLoss(
                                        volume.role().value() + "/" + volume.name(),
                                        "volume '%s' (role '%s'), whose data is out of reach; a workload that mounts it again starts empty"
                                                .formatted(
                                                        volume.name(),
                                                        volume.role().value())))
                                .filter(any -> outOfReach),
                        KeptCopy.of(view.state(), volume).stream()
                                .filter(KeptCopy::isIrreplaceable)
                                .map(KeptCopy::loss))
                .toList();
    }

    private Result delete(NamedVolume volume) {
        if (volume.destroyedAt().isEmpty()) {
            return conflict(
                    "it is not destroyed. Run 'moor volume destroy' first, or select a kept copy with --copy-on");
        }
        if (volume.unconfirmed()) {
            return conflict("the masters were restored, and have not yet compared it with the store");
        }
        return KeptCopy.of(view.state(), volume).stream()
                        .anyMatch(kept ->
                                KeptCopy.isAwaited(view.state(), kept.agent().id(), volume.id(), kept.generation()))
                ? conflict("one of its copies is being restored")
                : RetainedVolumes.delete(view, volume, now);
    }

    private Result deleteCopy(NamedVolume volume, VolumeChange.DeleteCopy delete) {
        var copy = new VolumeSource.KeptCopy(delete.generation(), Optional.of(volume.id()));
        return sourceProblem(volume, copy, Optional.of(delete.agent()))
                .map(this::conflict)
                .orElseGet(() -> RetainedVolumes.deleteCopies(
                        view.agent(delete.agent()).orElseThrow(), volume, List.of(delete.generation())));
    }

    private Result undestroy(VolumeChange.Undestroy undestroy) {
        var found = RetainedVolumes.candidates(view, undestroy, now);
        if (found.isEmpty()) {
            return refuse(
                    RefusalCode.CALLER_NOT_FOUND,
                    "no such volume was destroyed in the last %d hours".formatted(NamedVolume.RETENTION.toHours()));
        }
        if (found.size() > 1) {
            return conflict("%d destroyed volumes had that name. Specify one by its ID: %s"
                    .formatted(
                            found.size(),
                            found.stream()
                                    .limit(LISTED_MAX)
                                    .map(one -> "%s (created %s ago, destroyed %s ago)"
                                            .formatted(
                                                    one.id(),
                                                    VolumeFacts.age(one.createdAt(), now),
                                                    VolumeFacts.age(
                                                            one.destroyedAt().orElseThrow(), now)))
                                    .collect(Collectors.joining(", "))));
        }
        var volume = found.getFirst();
        if (view.decided().volumes().find(request.role(), request.name()).isPresent()) {
            return conflict(
                    "a volume of that name exists. To restore the destroyed one beside it, run 'moor volume restore %s --as NAME'"
                            .formatted(volume.id()));
        }
        if (volume.holder()
                .filter(agent -> KeptCopy.isAwaited(view.state(), agent, volume.id(), volume.generation()))
                .isPresent()) {
            return conflict(AWAITED);
        }
        var next = volume.edit().destroyedAt(Optional.empty()).name(request.name());
        if (!volume.name().equals(request.name())) {
            next.users(List.of()); // Workloads mount volumes by name.
        }
        var kept = new VolumeSource.KeptCopy(volume.generation());
        if (sourceProblem(volume, kept, volume.holder()).isEmpty()) {
            return define(next.generation(volume.generation() + 1)
                    .source(Optional.of(kept))
                    .build());
        }
        return define(
                volume.source().isPresent()
                        ? next.build()
                        : VolumeRecovery.lose(next.build(), "no connected agent has its last copy", now));
    }
}
