package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.volume.DataLoss;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.command.Verb;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.volumes.named.OwnVolumesPurge;
import io.moorage.cli.workload.kind.KindClient;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A group of apps and pods, as far as the caller sees it. */
public record ServiceGroup(MasterClient master, JsonNode json) {
    private static final String GROUPS = "/v2/groups";
    private static final String EMBED = "?embed=group.groups&embed=group.apps&embed=group.pods";

    /** Finds a group by its full ID. The root is never found, so that an empty variable cannot remove everything. */
    public static Optional<ServiceGroup> find(MasterClient master, String text) {
        var id = MasterClient.path(text);
        if (id.isEmpty()) {
            return Optional.empty();
        }
        var answer = master.get(GROUPS + id + EMBED);
        if (answer.notFound() || answer.status() == HttpURLConnection.HTTP_FORBIDDEN) {
            return Optional.empty();
        }
        answer.orFail("Cannot read group '%s'.".formatted(id), "List the services with 'moor ps'.");
        // The route also resolves '..', and serves lists at '/apps' and '/versions'.
        return Optional.of(new ServiceGroup(master, answer.json()))
                .filter(group -> group.id().equals(id));
    }

    /** Removes the group with its subgroups, also during a deployment, like a single app. */
    public void remove(Verb verb, boolean purge) {
        var volumes = new VolumeCommands(verb, master);
        var members = members(json).toList();
        if (purge) {
            new LossConfirmation(verb, "Cannot remove group '%s'.".formatted(id()))
                    .confirm(members.stream()
                            .filter(ServiceGroup::hasVolumes)
                            .map(member -> member.path("id").asText())
                            .map(app -> new DataLoss(
                                    app,
                                    "the persistent volumes of '%s'; for 24 hours, 'moor volume list' shows the data as destroyed"
                                            .formatted(app)))
                            .toList());
        }
        var notes = members.stream()
                .filter(member -> member.findValue("image") != null)
                .flatMap(member -> KindClient.named(master, member.has("containers") ? "pod" : "service")
                        .findWithDetails(member.path("id").asText())
                        .stream())
                .flatMap(report -> Json.texts(report.json().path("afterRemoval")).stream())
                .toList();
        verb.answer(master.delete(GROUPS + id() + "?force=true&wipe=" + purge)
                .orFail("Cannot remove group '%s'.".formatted(id()), "Remove its services one by one.")
                .json());
        for (var member : members) {
            verb.say("Removed %s.".formatted(member.path("id").asText()));
            if (!purge && hasVolumes(member)) {
                volumes.reportKept(member.path("id").asText());
            }
        }
        verb.say("Removed group %s.".formatted(id()));
        notes.forEach(line -> verb.say(line));
    }

    /** Selects the volumes that the members declare without a name. */
    public OwnVolumesPurge ownVolumes(Verb verb) {
        return OwnVolumesPurge.ofAll(verb, master, "service", memberIds());
    }

    /** Returns the IDs of the apps and pods, also of subgroups. */
    public List<String> memberIds() {
        return members(json).map(member -> member.path("id").asText()).toList();
    }

    private String id() {
        return json.path("id").asText();
    }

    private static Stream<JsonNode> members(JsonNode group) {
        return Stream.concat(
                Stream.of("apps", "pods").flatMap(kind -> group.path(kind).valueStream()),
                group.path("groups").valueStream().flatMap(ServiceGroup::members));
    }

    private static boolean hasVolumes(JsonNode member) {
        return member.has("residency")
                || member.path("volumes").valueStream().anyMatch(volume -> volume.has("persistent"));
    }
}
