package io.moorage.cli.volumes.named;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.LossRequest;
import io.moorage.protocol.api.NamedVolumeApi;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeDetail;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.NamedVolumeApi.SnapshotRow;
import io.moorage.protocol.api.NamedVolumeApi.VolumeCreateRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeDeleteRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeEvent;
import io.moorage.protocol.api.NamedVolumeApi.VolumeMoveRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeRecoverRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeResizeRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeUndoRequest;
import io.moorage.protocol.json.RecordWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The commands for one named volume. Their JSON output is the volume afterwards.
 *
 * @param timeout how long to wait for a result; empty to return once the request is committed
 */
public record NamedVolumeCommands(Verb verb, NamedVolumeClient client, Optional<Duration> timeout) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    public void describe() {
        verb.say(new VolumeText(verb.now()).describe(result(client.read())));
    }

    public void snapshots() {
        verb.say(new VolumeText(verb.now()).snapshots(result(client.read()).snapshots()));
    }

    public void create(VolumeCreateRequest request) throws InterruptedException {
        client.change(NamedVolumeApi.CREATE_NAMED_VOLUME, request);
        await("create", firstEvent(0, "RESTORE_FAILED"), NamedVolumeCommands::usable)
                .ifPresent(volume -> {
                    verb.say("Created volume '%s' in role '%s'%s."
                            .formatted(volume.name(), volume.role(), where(volume)));
                    VolumeNotes.warn(verb, volume);
                });
    }

    public void resize(long sizeMib) {
        client.change(NamedVolumeApi.RESIZE_NAMED_VOLUME, new VolumeResizeRequest(sizeMib));
        var volume = result(client.read()).volume();
        verb.say("Volume '%s' now has %s.".formatted(volume.name(), Words.mebibytes((double) volume.sizeMib())));
        VolumeNotes.warn(verb, volume);
    }

    public void snapshot() throws InterruptedException {
        var before = client.read();
        client.change(NamedVolumeApi.SNAPSHOT_NAMED_VOLUME, new Empty());
        // A snapshot that was already running may lack the latest writes.
        Predicate<SnapshotRow> isNew =
                snapshot -> !before.volume().snapshotRequestedAt().equals(Optional.of(snapshot.at()))
                        && before.snapshots().stream()
                                .noneMatch(known -> known.id().equals(snapshot.id()));
        await(
                        "snapshot",
                        firstEvent(lastEvent(before), "SNAPSHOT_FAILED"),
                        volume -> !volume.snapshotPending()
                                || volume.newestSnapshot().filter(isNew).isPresent())
                .ifPresent(volume -> {
                    var taken = volume.newestSnapshot()
                            .filter(isNew)
                            .orElseThrow(() -> failure("snapshot", "A move or recovery canceled the snapshot."));
                    verb.say("Took snapshot %s of volume '%s' (%s). Its tasks were frozen for %s."
                            .formatted(
                                    VolumeText.shortId(taken),
                                    volume.name(),
                                    VolumeText.bytes(taken.bytes()),
                                    Words.duration(taken.frozenSeconds())));
                });
    }

    public void move(Optional<String> agent) throws InterruptedException {
        var before = client.read();
        client.change(NamedVolumeApi.MOVE_NAMED_VOLUME, new VolumeMoveRequest(agent));
        if (agent.filter(name -> isOn(before.volume(), name)).isPresent()) {
            verb.say("Volume '%s' stays%s."
                    .formatted(client.name(), where(result(client.read()).volume())));
            return;
        }
        await(
                        "move",
                        firstEvent(lastEvent(before), "MOVE_FAILED"),
                        volume -> volume.move().isEmpty() && usable(volume))
                .ifPresent(volume -> {
                    if (volume.agentId().equals(before.volume().agentId())) {
                        throw failure("move", "The move was canceled.");
                    }
                    verb.say("Moved volume '%s'. It is now%s.".formatted(volume.name(), where(volume)));
                });
    }

    public void recover(Function<Optional<List<String>>, VolumeRecoverRequest> request) throws InterruptedException {
        var before = client.read();
        client.giveUp(verb, NamedVolumeApi.RECOVER_NAMED_VOLUME, request);
        var progress = new RecoveryProgress(verb, request.apply(Optional.empty()), lastEvent(before));
        await("recover", progress::follow, NamedVolumeCommands::usable)
                .ifPresent(volume -> verb.say("Recovered volume '%s'%s.".formatted(volume.name(), where(volume))));
    }

    public void destroy() {
        var volume = client.read().volume();
        client.giveUp(verb, NamedVolumeApi.DESTROY_NAMED_VOLUME, LossRequest::new);
        verb.say("Destroyed volume '%s'.".formatted(volume.name()));
        client.at(volume.id(), volume.role())
                .find()
                .map(this::result)
                .flatMap(found -> found.volume().keptUntil())
                .ifPresent(at -> verb.say("Its data and snapshots are deleted at %s. To undo: moor volume restore %s"
                        .formatted(VolumeText.time(at), volume.id())));
    }

    public void restore(VolumeUndoRequest request) throws InterruptedException {
        var before = client.read();
        client.change(NamedVolumeApi.RESTORE_NAMED_VOLUME, request);
        var restored = new NamedVolumeCommands(
                verb,
                client.at(
                        request.as().orElse(before.volume().name()),
                        before.volume().role()),
                timeout);
        var after = restored.client.read();
        long known = lastEvent(after.volume().id().equals(before.volume().id()) ? before : after);
        restored.await("restore", firstEvent(known, "RESTORE_FAILED"), NamedVolumeCommands::usable)
                .ifPresent(volume -> verb.say("Restored volume '%s'%s.".formatted(volume.name(), where(volume))));
    }

    public void delete(VolumeDeleteRequest request) {
        var volume = result(client.read()).volume();
        client.change(NamedVolumeApi.DELETE_NAMED_VOLUME, request);
        verb.say(request.generation()
                .map(generation ->
                        "Deleted the kept copy of volume '%s', generation %d.".formatted(volume.name(), generation))
                .orElse("Deleted the destroyed volume '%s' (%s).".formatted(volume.name(), volume.id())));
    }

    private static Function<NamedVolumeDetail, Optional<VolumeEvent>> firstEvent(long after, String kind) {
        return detail -> detail.events().stream()
                .filter(event -> event.number() > after && event.kind().equals(kind))
                .findFirst();
    }

    /**
     * Returns the volume once it is done, or empty without a timeout.
     *
     * @param follow gets each state that is read, and returns the event that fails the command
     */
    private Optional<NamedVolumeRow> await(
            String action, Function<NamedVolumeDetail, Optional<VolumeEvent>> follow, Predicate<NamedVolumeRow> done)
            throws InterruptedException {
        if (timeout.isEmpty()) {
            var unused = follow.apply(result(client.read()));
            verb.say("Requested. To follow it: " + client.command("describe"));
            return Optional.empty();
        }
        var outage = new Outage(client.master(), timeout.get(), verb::say);
        var deadline = verb.now().plus(timeout.get());
        var shown = Optional.<String>empty();
        while (true) {
            var detail = outage.bridge(client::read);
            var volume = detail.volume();
            follow.apply(detail).ifPresent(event -> {
                throw failure(action, event.message());
            });
            if (volume.state().equals("LOST") || volume.state().equals("DESTROYED")) {
                throw failure(action, "The volume is %s.".formatted(volume.status()));
            }
            if (done.test(volume)) {
                return Optional.of(result(detail).volume());
            }
            if (!volume.activity().equals(shown)) {
                shown = volume.activity();
                shown.ifPresent(activity -> verb.say("Volume '%s' is %s.".formatted(volume.name(), activity)));
            }
            if (!verb.now().isBefore(deadline)) {
                throw FailedException.refused(
                        "Timed out waiting for volume '%s'.".formatted(volume.name()),
                        "It is %s.".formatted(shown.orElse(volume.status())),
                        "The request continues. To follow it: " + client.command("describe"));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private FailedException failure(String action, String cause) {
        return FailedException.refused(
                "Cannot %s volume '%s'.".formatted(action, client.name()),
                cause,
                "For its state, run: " + client.command("describe"));
    }

    private NamedVolumeDetail result(NamedVolumeDetail detail) {
        verb.answer(RecordWriter.write(detail));
        return detail;
    }

    private static boolean usable(NamedVolumeRow volume) {
        return volume.state().equals("UNPLACED")
                || (volume.state().equals("READY") && volume.usedBytes().isPresent());
    }

    private static boolean isOn(NamedVolumeRow volume, String agent) {
        return volume.hostname().equals(Optional.of(agent))
                || volume.agentId()
                        .filter(id -> ("-" + id).endsWith("-" + agent))
                        .isPresent();
    }

    private static long lastEvent(NamedVolumeDetail detail) {
        return detail.events().isEmpty() ? 0 : detail.events().getLast().number();
    }

    private static String where(NamedVolumeRow volume) {
        return volume.hostname().map(" on agent '%s'"::formatted).orElse("");
    }
}
