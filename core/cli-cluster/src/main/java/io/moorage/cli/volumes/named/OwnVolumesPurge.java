package io.moorage.cli.volumes.named;

import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.volume.DataLoss;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.command.Verb;
import io.moorage.protocol.api.LossRequest;
import io.moorage.protocol.api.NamedVolumeApi;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.VolumeApi;
import io.moorage.workload.spec.TaskFields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The part of {@code moor rm --purge} that destroys the volumes which a workload declares without a name. */
public record OwnVolumesPurge(Verb verb, MasterClient master, List<NamedVolumeRow> volumes) {
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

    public static OwnVolumesPurge none(Verb verb, MasterClient master) {
        return new OwnVolumesPurge(verb, master, List.of());
    }

    /** Selects the volumes of an existing workload that owns volumes. */
    public static OwnVolumesPurge ofWorkload(Verb verb, MasterClient master, String kind, String id) {
        var described = master.get(
                        MasterClient.path(SchedulerDescription.WORKLOADS_PATH, kind, id) + "?view=definition")
                .json();
        if (described.path("converted").asBoolean(true)) {
            return none(verb, master);
        }
        boolean named = TaskFields.volumeNames(described.path("complete")).anyMatch(new OwnVolumes(id)::includes);
        if (id.startsWith("/") && named) {
            requireAdopted(master, id);
        }
        var role = described.at("/complete/role").asText("*");
        return select(verb, master, volume -> volume.role().equals(role) && belongsTo(volume, id));
    }

    /** Selects the volumes of several such workloads. */
    public static OwnVolumesPurge ofAll(Verb verb, MasterClient master, String kind, List<String> ids) {
        return new OwnVolumesPurge(
                verb,
                master,
                ids.stream()
                        .flatMap(id -> ofWorkload(verb, master, kind, id).volumes.stream())
                        .toList());
    }

    /** Selects the volumes that a removed service has left. It fails if services of several roles have had the ID. */
    public static OwnVolumesPurge ofRemoved(Verb verb, MasterClient master, String id) {
        var purge = select(verb, master, volume -> belongsTo(volume, id.replaceFirst("^/?", "/")));
        if (purge.volumes.stream().map(NamedVolumeRow::role).distinct().count() > 1) {
            throw FailedException.refused(
                    "Cannot purge '%s'.".formatted(id),
                    "It has left volumes in several roles.",
                    "Run 'moor volume list', and then 'moor volume destroy NAME --role ROLE'.");
        }
        return purge;
    }

    /** Such a volume would become a named one after the removal, and survive the purge. */
    private static void requireAdopted(MasterClient master, String id) {
        boolean pending = master.get(VolumeApi.PAGE_VOLUMES.url() + "?workload=" + MasterClient.query(id))
                .json()
                .path("items")
                .valueStream()
                .anyMatch(volume -> !Set.of("kept", "unowned", "deleting")
                        .contains(volume.path("status").asText()));
        if (pending) {
            throw FailedException.refused(
                    "Cannot purge '%s'.".formatted(id),
                    "A persistent volume of it becomes a named one when its task stops.",
                    "Run 'moor rm %s' first, and then this command again.".formatted(id));
        }
    }

    /** An engine and a service can have the same name. Only a service's ID starts with a slash. */
    private static boolean belongsTo(NamedVolumeRow volume, String id) {
        var own = new OwnVolumes(id);
        return own.includes(volume.name())
                && volume.workloads().stream()
                        .filter(user -> new OwnVolumes(user.id()).equals(own))
                        .allMatch(user -> user.id().equals(id));
    }

    private static OwnVolumesPurge select(Verb verb, MasterClient master, Predicate<NamedVolumeRow> wanted) {
        return new OwnVolumesPurge(
                verb,
                master,
                NamedVolumeClient.list(master, Map.of()).stream()
                        .filter(volume -> volume.keptUntil().isEmpty())
                        .filter(wanted)
                        .toList());
    }

    /** Returns the volumes that the purge leaves. */
    public VolumeNotes others(VolumeNotes all) {
        var ids = volumes.stream().map(NamedVolumeRow::id).toList();
        return new VolumeNotes(
                verb,
                all.volumes().stream()
                        .filter(volume -> !ids.contains(volume.id()))
                        .toList(),
                all.subject());
    }

    /** Asks the user. Call it before the workload is removed, so that a refusal changes nothing. */
    public void confirm(String id) {
        new LossConfirmation(verb, "Cannot remove '%s'.".formatted(id))
                .confirm(volumes.stream()
                        .map(volume -> new DataLoss(
                                address(volume),
                                "volume '%s' (role '%s'), which can be restored for 24 hours"
                                        .formatted(volume.name(), volume.role())))
                        .toList());
    }

    /** Destroys each volume once its task has stopped. */
    public void run() throws InterruptedException {
        var deadline = verb.now().plus(STOP_TIMEOUT);
        for (var volume : volumes) {
            var client = new NamedVolumeClient(master, volume.name(), Optional.of(volume.role()));
            while (client.read().mounted() && verb.now().isBefore(deadline)) {
                Thread.sleep(POLL);
            }
            destroy(volume);
            verb.say("Destroyed volume '%s'. To undo that within 24 hours: moor volume restore %s"
                    .formatted(volume.name(), volume.id()));
        }
    }

    /** The master refuses until the scheduler has acknowledged the end of the task, which no response shows. */
    private void destroy(NamedVolumeRow volume) throws InterruptedException {
        var request = ApiRequest.of(NamedVolumeApi.DESTROY_NAMED_VOLUME, volume.name())
                .query("role", volume.role())
                .with(new LossRequest(Optional.of(List.of(address(volume)))));
        var deadline = verb.now().plus(RELEASE_TIMEOUT);
        var answer = master.send(request);
        while (answer.conflict() && verb.now().isBefore(deadline)) {
            Thread.sleep(POLL);
            answer = master.send(request);
        }
        answer.orFail(
                "Cannot destroy volume '%s'.".formatted(volume.name()),
                "Run 'moor volume list', and 'moor volume destroy' for the volumes that remain.");
    }

    private static String address(NamedVolumeRow volume) {
        return volume.role() + "/" + volume.name();
    }
}
