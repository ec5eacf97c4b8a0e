package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.sharing.Sharing;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RestoreHold;
import io.moorage.link.volume.NamedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The leader's work on named volumes. At the end of a turn, it advances the volumes that the turn touched, and sends agents
 * their orders. It looks at all volumes only every few seconds.
 */
public final class VolumeController {
    private static final Duration ROUND = Duration.ofSeconds(5);

    /** Far more than a volume needs. The next round continues, so that a fault cannot block the loop. */
    private static final int STEPS_MAX = 16;

    /** Keeps a turn within one registry command. The next turn continues. */
    private static final int TURN_BYTES = 256 << 10;

    private final Sharing sharing;
    private final VolumeRecovery recovery = new VolumeRecovery();
    private final VolumeClaims claims = new VolumeClaims();
    private final AgentOrders orders = new AgentOrders();
    private final MoveStops stops = new MoveStops();
    private final Set<String> touched = new LinkedHashSet<>();
    private Optional<Instant> nextRound = Optional.empty();
    private boolean restart = true;
    private boolean hasStore;

    private int turnBytes;

    public VolumeController(Sharing sharing) {
        this.sharing = sharing;
    }

    /** Follows one change that is applied to the given state. */
    public void follow(ClusterState before, Change change, Instant now) {
        switch (change) {
            case DurableChange.VolumeSet set -> {
                touched.add(set.volume().id());
                orders.changed(before.decided().volumes().find(set.volume().id()), set.volume());
            }
            case LiveChange.AgentConnected c -> {
                recovery.connected(c.agentId(), now);
                linkChanged(before, c.agentId());
            }
            case LiveChange.AgentDisconnected c -> linkChanged(before, c.agentId());
            case LiveChange.AgentRemoved c -> linkChanged(before, c.agentId());
            case LiveChange.VolumesReported c -> {
                touch(before, c.agentId());
                c.volumes().copies().forEach(copy -> touched.add(copy.volume().id()));
            }
            case DurableChange.KillIntended c
            when stops.anyAsked() -> c.agentId().ifPresent(agent -> touch(before, agent));
            case DurableChange.AgentDrainStarted c -> touch(before, c.agentId());
            case DurableChange.AgentMarkedGone c -> {
                recovery.forgetUnknownAgents(before.decided());
                touch(before, c.agentId());
            }
            case DurableChange.RestoreConfirmed c -> {
                orders.resendAll();
                restart = true;
            }
            default -> {}
        }
    }

    private void linkChanged(ClusterState state, AgentId id) {
        orders.forget(id);
        touch(state, id);
    }

    private void touch(ClusterState state, AgentId id) {
        state.decided().volumes().on(id).forEach(volume -> touched.add(volume.id()));
    }

    /** Agents that lost their connection during a long pause of the leader get a whole lease to return. */
    public void paused(Duration pause) {
        restart |= pause.compareTo(ROUND) > 0;
    }

    public void clockStepped() {
        restart = true;
    }

    public Optional<Instant> nextRound() {
        return nextRound;
    }

    public void reported(View view, Command.AgentReportedVolumes command, Instant now) {
        if (view.agent(command.agentId(), command.session()).isPresent()) {
            recovery.renewed(command.agentId(), now);
            orders.reported(command.agentId(), command.report());
        }
    }

    public VolumeClaims claims() {
        return claims;
    }

    public void claim(View view, FrameworkId frameworkId, SchedulerCall.ClaimVolumes call) {
        touched.addAll(claims.declare(view.state(), frameworkId, call));
    }

    public Result handle(View view, VolumeChange change, Instant now) {
        if (view.decided().held()
                && !(change instanceof VolumeChange.Confirm || change instanceof VolumeChange.StoreAvailable)) {
            return new Result.Refusal(RefusalCode.OPERATOR_RESTORE_HOLD, RestoreHold.MESSAGE);
        }
        var volumes = view.decided().volumes();
        return switch (change) {
            case VolumeChange.ByClient request ->
                new VolumeRequests(
                                view, recovery, new WaitingUsers(view, sharing.demands(), now), hasStore, request, now)
                        .handle();
            case VolumeChange.StoreAvailable available -> {
                hasStore = true;
                yield Result.Outcome.NOTHING;
            }
            case VolumeChange.ForgetSnapshots forget ->
                update(view, forget.volumeId(), volume -> VolumeSnapshots.forget(view, volume, forget.snapshotIds()));
            case VolumeChange.Verified result ->
                update(view, result.volumeId(), volume -> VolumeSnapshots.verified(volume, result, now));
            case VolumeChange.Forget forget ->
                volumes.find(forget.volumeId())
                                        .flatMap(NamedVolume::destroyedAt)
                                        .isPresent()
                                && !orders.anyCopyOf(forget.volumeId())
                        ? new Result.Draft()
                                .change(new DurableChange.VolumeForgotten(forget.volumeId()))
                                .build()
                        : Result.Outcome.NOTHING;
            case VolumeChange.Confirm confirm ->
                VolumeRequests.store(view, RestoredRecords.confirm(view, confirm, now));
        };
    }

    private static Result update(View view, String id, UnaryOperator<NamedVolume> change) {
        return VolumeRequests.store(
                view, view.decided().volumes().find(id).map(change).stream().toList());
    }

    /** Ends a turn. Each outcome must be applied before the view is read again. */
    public void settle(Supplier<View> views, Consumer<Result.Outcome> apply, Instant now) {
        boolean round = restart || nextRound.filter(at -> !at.isAfter(now)).isPresent();
        if (!round && touched.isEmpty() && orders.idle()) {
            return;
        }
        var view = views.get();
        if (restart) {
            restart = false;
            apply.accept(
                    VolumeRequests.store(view, recovery.restart(view.decided().volumes(), now)));
        }
        if (round) {
            touched.addAll(view.decided().volumes().byId().keySet());
        }
        orders.publishReports(views, apply, now);
        turnBytes = 0;
        for (var id : List.copyOf(touched)) {
            if (turnBytes > TURN_BYTES) {
                break;
            }
            advance(views, apply, id, round, now);
            touched.remove(id);
        }
        orders.send(views, apply);
        stops.send(views, apply, now);
        if (round || nextRound.isEmpty()) {
            boolean needed = !views.get().decided().volumes().byId().isEmpty() || orders.anyUnpublished();
            nextRound = needed ? Optional.of(now.plus(ROUND)) : Optional.empty();
        }
    }

    private void advance(Supplier<View> views, Consumer<Result.Outcome> apply, String id, boolean round, Instant now) {
        for (int step = 0; step < STEPS_MAX; step++) {
            var view = views.get();
            var volume = view.decided().volumes().find(id).orElse(null);
            if (volume == null || view.decided().held() || volume.destroyedAt().isPresent()) {
                return;
            }
            var changed = claims.advance(view.state(), volume, now);
            if (changed.isEmpty() && volume.unconfirmed()) {
                return;
            }
            changed = changed.isEmpty() ? HolderReports.follow(view, volume, now) : changed;
            changed = changed.isEmpty() ? VolumeSnapshots.finish(view, volume, now) : changed;
            changed = changed.isEmpty() ? VolumeMoves.advance(view, volume, stops, now) : changed;
            changed = changed.isEmpty() ? recovery.advance(view, volume, now) : changed;
            changed = changed.isEmpty() && hasStore ? VolumeSnapshots.schedule(view, volume, now) : changed;
            changed = changed.isEmpty() && round && step == 0 ? HolderReports.runningUsers(view, volume) : changed;
            changed = changed.isEmpty() && round
                    ? VolumeMoves.followUsers(new WaitingUsers(view, sharing.demands(), now), volume)
                    : changed;
            if (changed.isEmpty()) {
                return;
            }
            turnBytes += changed.stream()
                    .map(DurableChange.VolumeSet::new)
                    .mapToInt(view.capabilities().size())
                    .sum();
            apply.accept(new Result.Draft()
                    .add(HolderReports.releaseAdopted(view, volume))
                    .add(VolumeRequests.store(view, changed))
                    .build());
        }
    }
}
