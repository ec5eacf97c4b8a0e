package io.moorage.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.named.NamedVolumeClient;
import io.moorage.cli.volumes.named.VolumeText;
import io.moorage.protocol.api.VolumeApi;
import io.moorage.protocol.api.VolumeApi.VolumeDestroyRequest;
import io.moorage.protocol.api.VolumeApi.VolumeRestoreRequest;
import io.moorage.protocol.json.RecordWriter;
import io.moorage.workload.spec.TaskFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The commands that list volumes, and restore or destroy those that have no workload. */
public record VolumeCommands(Verb verb, MasterClient master) {
    private static final String LIST = VolumeApi.PAGE_VOLUMES.url() + "?limit=500";
    /** What becomes of the data of destroyed persistent volumes. */
    public static final String RETAINED =
            "Any data is kept for 24 hours. 'moor volume list' shows its ID, for 'moor volume restore' or 'moor volume delete'.";

    private static final String SEE_LIST = "Run 'moor volume list' to see the volumes.";

    void list(Optional<String> role) {
        var named = NamedVolumeClient.list(
                master, role.map(text -> Map.of("role", text)).orElse(Map.of()));
        var volumes = all();
        role.ifPresent(wanted -> volumes.removeIf(volume -> !(text(volume, "role") + "/").startsWith(wanted + "/")));
        var json = Json.object();
        json.putArray("volumes").addAll(volumes);
        json.putArray("namedVolumes")
                .addAll(named.stream().map(RecordWriter::write).toList());
        verb.answer(json);
        var table = new Table("VOLUME", "HOST", "ROLE", "OWNER", "SIZE", "STATE");
        volumes.forEach(volume -> table.row(
                text(volume, "id"),
                text(volume, "hostname"),
                text(volume, "role"),
                text(volume, "owner").isEmpty() ? "-" : text(volume, "owner"),
                Words.mebibytes(volume.path("sizeMib").asDouble()),
                state(volume)));
        if (named.isEmpty()) {
            verb.say(table.isEmpty() ? "No volumes." : table.toString());
        } else {
            verb.say(new VolumeText(verb.now()).table(named)
                    + (table.isEmpty() ? "" : "\nPersistent volumes:\n" + table));
        }
    }

    private static String state(JsonNode volume) {
        var workload = text(volume, "workload");
        var state = switch (text(volume, "status")) {
            case "in-use" -> "in use";
            case "kept" -> "kept until " + until(volume);
            case "unowned" -> "without owner" + (workload.isEmpty() ? "" : " (was %s)".formatted(workload));
            default -> text(volume, "status");
        };
        return volume.path("adoptable").asBoolean() && !workload.isEmpty()
                ? "%s; waits for %s".formatted(state, workload)
                : state;
    }

    private static String until(JsonNode volume) {
        return volume.has("keptUntil") ? text(volume, "keptUntil").replaceFirst("\\.[0-9]+Z", "Z") : "purged";
    }

    void restore(String source, Optional<String> target) {
        var failure = "Cannot restore '%s'.".formatted(source);
        var volumes = select(source, failure);
        // Otherwise repeating the command would swap the restored data out again.
        if (volumes.stream().noneMatch(volume -> text(volume, "id").equals(source))) {
            volumes.removeIf(volume -> volume.path("replaced").asBoolean());
        }
        if (volumes.isEmpty()) {
            throw FailedException.refused(
                    failure, "Its only kept volumes were replaced by a restore. Specify a volume ID.", SEE_LIST);
        }
        var newest = volumes.stream()
                .map(volume -> text(volume, "detachedAt"))
                .max(Comparator.comparing(at -> Words.instant(at).orElse(Instant.MIN)));
        volumes.removeIf(volume -> !newest.equals(Optional.of(text(volume, "detachedAt"))));
        var workload = target.orElse(text(volumes.getFirst(), "workload"));
        if (workload.isEmpty()) {
            throw FailedException.usage(
                    failure, "Its last workload is unknown.", "moor volume restore %s SERVICE".formatted(source));
        }
        send(ApiRequest.of(VolumeApi.RESTORE_VOLUMES).with(new VolumeRestoreRequest(ids(volumes), workload)), failure);
        var count = Words.count(volumes.size(), "volume");
        boolean waits = all().stream()
                .anyMatch(volume -> volume.get("id").equals(volumes.getFirst().get("id"))
                        && volume.path("adoptable").asBoolean());
        verb.say(
                waits
                        ? "Restored %s to %s, which does not exist yet. Create it with 'moor run', in role '%s' and with the same volume paths."
                                .formatted(count, workload, text(volumes.getFirst(), "role"))
                        : "Restored %s to %s. Instances restart on the restored data; the volumes that they had are kept."
                                .formatted(count, workload));
        // A workload can have kept volumes from several removals.
        newest.filter(at -> !at.isEmpty())
                .ifPresent(at -> verb.say("The data was set aside %s.".formatted(Words.relative(at, verb.now()))));
    }

    public void destroy(String source) {
        var failure = "Cannot destroy '%s'.".formatted(source);
        var ids = ids(select(source, failure));
        send(ApiRequest.of(VolumeApi.DESTROY_KEPT_VOLUMES).with(new VolumeDestroyRequest(ids)), failure);
        ids.forEach(id -> verb.say("Destroyed volume '%s'.".formatted(id)));
        verb.say(RETAINED);
    }

    /** Sends a change. Its body, which names the selected volumes, is the command's JSON output. */
    private void send(ApiRequest<?, ?> request, String failure) {
        master.send(request).orFail(failure, SEE_LIST);
        request.body().ifPresent(verb::answer);
    }

    /** Prints what became of the volumes of a workload that was just removed. */
    public void reportKept(String id) {
        newestKept(id).ifPresent(volume -> {
            if (volume.has("keptUntil")) {
                verb.say("Its data is kept until %s (%s)."
                        .formatted(until(volume), Words.relative(text(volume, "keptUntil"), verb.now())));
                verb.say("  To get it back:    moor volume restore %s, then moor run".formatted(id));
            } else {
                verb.say("Its data is kept, and returns when you run the workload again.");
            }
            verb.say("  To release it now: moor volume destroy " + id);
        });
    }

    /** Warns that a new workload starts empty although an earlier one with its ID has left data. */
    public void warnOfKept(String id, JsonNode definition) {
        if (definition.findValue("persistent") != null) {
            warnOfKept(id, name -> false);
        }
    }

    /** The same for a workload in the format {@code moorage: 1} that has volumes without a name. */
    public void warnOfOtherKept(String id, JsonNode definition) {
        var own = new OwnVolumes(id);
        var named = TaskFields.volumeNames(definition).toList();
        warnOfKept(
                id,
                name -> own.includes(name)
                        || named.contains(name)
                        || named.contains(name.replaceFirst("-[0-9]+$", "")));
    }

    private void warnOfKept(String id, Predicate<String> mounted) {
        NamedVolumeClient.list(master, Map.of("workload", id)).stream()
                .filter(volume -> volume.keptUntil().isEmpty() && !mounted.test(volume.name()))
                .findFirst()
                .ifPresent(volume -> verb.warn(
                        "'%s' starts with empty volumes. Its earlier data is in named volumes such as '%s'; to use it, remove the workload and give its volumes a 'name'."
                                .formatted(id, volume.name())));
        newestKept(id)
                .filter(volume ->
                        volume.has("keptUntil") && !volume.path("adoptable").asBoolean())
                .ifPresent(volume -> verb.warn(
                        "'%s' starts with empty volumes. Its earlier data is kept until %s; to use it, run 'moor volume restore %s'."
                                .formatted(id, until(volume), id)));
    }

    /** Returns whether the argument of {@code destroy} or {@code restore} selects a persistent volume. */
    boolean selects(String source) {
        return all().stream().anyMatch(volume -> text(volume, "id").equals(source) || isLeftBy(volume, source));
    }

    private static boolean isLeftBy(JsonNode volume, String workload) {
        return Set.of("kept", "unowned").contains(text(volume, "status"))
                && !workload.isEmpty()
                && List.of(workload, "/" + workload).contains(text(volume, "workload"));
    }

    public boolean hasKept(String workload) {
        return newestKept(workload).or(() -> newestKept("/" + workload)).isPresent();
    }

    private Optional<JsonNode> newestKept(String workload) {
        return master.get(LIST + "&status=kept&sort=-keptUntil&workload=" + MasterClient.query(workload))
                .json()
                .path("items")
                .valueStream()
                .findFirst();
    }

    /** Returns a volume and the others of its instance, or the kept and unowned volumes of a workload. */
    private List<JsonNode> select(String source, String failure) {
        var all = all();
        var selected = new ArrayList<>(all);
        if (all.stream().anyMatch(volume -> text(volume, "id").equals(source))) {
            var instance = source.replaceFirst("\\.[0-9]+$", ".");
            selected.removeIf(volume -> !text(volume, "id").equals(source)
                    && !(volume.has("plugin")
                            && instance.endsWith(".")
                            && text(volume, "id").startsWith(instance)));
            return selected;
        }
        selected.removeIf(volume -> !isLeftBy(volume, source));
        if (selected.isEmpty()) {
            throw FailedException.refused(failure, whyNotFound(source, all), SEE_LIST);
        }
        if (selected.stream()
                        .map(volume -> List.of(text(volume, "role"), text(volume, "workload")))
                        .distinct()
                        .count()
                > 1) {
            throw FailedException.refused(
                    failure, "Several workloads of this name have kept volumes. Specify a volume ID.", SEE_LIST);
        }
        return selected;
    }

    private static String whyNotFound(String source, List<JsonNode> all) {
        var group = "/" + source.replaceAll("^/|/$", "") + "/";
        return all.stream()
                .filter(volume -> text(volume, "status").equals("kept"))
                .map(volume -> text(volume, "workload"))
                .filter(workload -> workload.startsWith(group))
                .findFirst()
                .map("It is a group. Specify each of its services, such as '%s'."::formatted)
                .orElse(
                        "No volume has this ID, and no workload of this name has kept volumes. A named volume of another role needs --role.");
    }

    private List<JsonNode> all() {
        var volumes = new ArrayList<JsonNode>();
        JsonNode page;
        do {
            page = master.get(LIST + "&offset=" + volumes.size())
                    .orFail("Cannot list the volumes.", "Check that the masters are upgraded, and run 'moor doctor'.")
                    .json();
            page.path("items").forEach(volumes::add);
        } while (!page.path("items").isEmpty()
                && volumes.size() < page.path("total").asInt());
        page.path("unavailable")
                .forEach(plugin -> verb.warn("Plugin '%s' did not respond, so the owners of its volumes are missing."
                        .formatted(plugin.asText())));
        return volumes;
    }

    private static List<String> ids(List<JsonNode> volumes) {
        return volumes.stream().map(volume -> text(volume, "id")).toList();
    }

    private static String text(JsonNode volume, String field) {
        return volume.path(field).asText();
    }
}
