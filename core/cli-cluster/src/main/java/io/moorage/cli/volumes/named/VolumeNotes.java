package io.moorage.cli.volumes.named;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.protocol.api.NamedVolumeApi;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.NamedVolumeApi.VolumeUser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the commands for workloads and agents print about their named volumes.
 *
 * @param subject selects the workloads that the command is about
 */
public record VolumeNotes(Verb verb, List<NamedVolumeRow> volumes, Predicate<VolumeUser> subject) {
    private static final int LISTED_MAX = 20;

    private VolumeNotes(Verb verb, List<NamedVolumeRow> volumes) {
        this(verb, volumes, user -> false);
    }

    /** Reads the volumes that a workload's definition names, or else those that its tasks have mounted. */
    public static VolumeNotes ofWorkload(Verb verb, MasterClient master, String plugin, String kind, String id) {
        if (master.get(NamedVolumeApi.PAGE_NAMED_VOLUMES.url() + "?limit=0")
                        .json()
                        .path("total")
                        .asInt()
                == 0) {
            return new VolumeNotes(verb, List.of());
        }
        var path = MasterClient.path(SchedulerDescription.WORKLOADS_PATH, kind, id);
        var definition = master.get(path + "?view=definition").json().path("complete");
        var declared = ofDefinition(verb, master, definition.path("role").asText("*"), definition);
        Predicate<VolumeUser> same = user ->
                user.plugin().equals(Optional.of(plugin)) && rooted(user.id()).equals(rooted(id));
        if (!declared.volumes.isEmpty()) {
            return declared.about(same);
        }
        return read(
                        verb,
                        master,
                        Map.of("workload", id),
                        volume -> volume.currentAndFormerWorkloads().anyMatch(same))
                .about(same);
    }

    /** Reads the volumes that the children of a workload mount or have mounted. Each is named {@code KIND:ID}. */
    public static VolumeNotes ofChildren(Verb verb, MasterClient master, List<String> children) {
        var ids = children.stream()
                .map(child -> rooted(child.substring(child.indexOf(':') + 1)))
                .collect(Collectors.toSet());
        Predicate<VolumeUser> member = user -> ids.contains(rooted(user.id()));
        return read(
                        verb,
                        master,
                        Map.of(),
                        volume -> volume.currentAndFormerWorkloads().anyMatch(member))
                .about(member);
    }

    public static VolumeNotes ofGroup(Verb verb, MasterClient master, String id) {
        var prefix = ("/" + id + "/").replaceAll("/+", "/");
        Predicate<VolumeUser> member = user -> rooted(user.id()).startsWith(prefix);
        return read(
                        verb,
                        master,
                        Map.of(),
                        volume -> volume.currentAndFormerWorkloads().anyMatch(member))
                .about(member);
    }

    public static VolumeNotes ofAgent(Verb verb, MasterClient master, String id) {
        return read(verb, master, Map.of("agentId", id), volume -> true);
    }

    /** Reads the volumes that a definition in the format {@code moorage: 1} names, including those of its instances. */
    public static VolumeNotes ofDefinition(Verb verb, MasterClient master, String role, JsonNode definition) {
        var names = definition.findValues("volumes").stream()
                .flatMap(JsonNode::valueStream)
                .filter(mount -> mount.has("name"))
                .map(mount -> Pattern.quote(mount.get("name").asText())
                        + (mount.path("perInstance").asBoolean() ? "-\\d+" : ""))
                .collect(Collectors.joining("|"));
        return names.isEmpty()
                ? new VolumeNotes(verb, List.of())
                : read(
                        verb,
                        master,
                        Map.of("role", role),
                        volume -> volume.role().equals(role) && volume.name().matches(names));
    }

    /** A failure must not fail the command, whose subject is something else. */
    private static VolumeNotes read(
            Verb verb, MasterClient master, Map<String, String> filter, Predicate<NamedVolumeRow> wanted) {
        try {
            return new VolumeNotes(
                    verb,
                    NamedVolumeClient.list(master, filter).stream()
                            .filter(volume -> volume.keptUntil().isEmpty())
                            .filter(wanted)
                            .toList());
        } catch (FailedException failed) {
            verb.warn(failed.what() + " " + failed.why());
            return new VolumeNotes(verb, List.of());
        }
    }

    /** A service without tasks is listed without its first slash. */
    private static String rooted(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }

    private VolumeNotes about(Predicate<VolumeUser> workloads) {
        return new VolumeNotes(verb, volumes, workloads);
    }

    public void describe() {
        if (!volumes.isEmpty()) {
            verb.say("\nNamed volumes:\n"
                    + new VolumeText(verb.now())
                            .table(volumes)
                            .toString()
                            .indent(2)
                            .stripTrailing());
            volumes.stream()
                    .flatMap(volume -> volume.problems().stream())
                    .limit(LISTED_MAX)
                    .forEach(problem -> verb.say("  " + VolumeText.problem(problem)));
        }
    }

    public void warnOfProblems() {
        volumes.stream()
                .filter(volume -> !volume.problems().isEmpty())
                .limit(LISTED_MAX)
                .forEach(volume -> warn(verb, volume));
    }

    /** Prints that the volumes outlive a workload that was just removed. */
    public void reportKept() {
        for (var volume : volumes) {
            var other = volume.workloads().stream().filter(subject.negate()).findFirst();
            var role = volume.role().equals("*") ? "" : " --role " + volume.role();
            verb.say("The named volume '%s' stays. %s"
                    .formatted(
                            volume.name(),
                            other.map(user -> "'%s' mounts it.".formatted(user.id()))
                                    .orElse("To delete it: moor volume destroy " + volume.name() + role)));
        }
    }

    static void warn(Verb verb, NamedVolumeRow volume) {
        volume.problems().forEach(problem -> verb.warn(VolumeText.problem(problem)));
    }
}
