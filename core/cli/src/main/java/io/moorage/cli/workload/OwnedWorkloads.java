package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.workdir.Git;
import io.moorage.cli.workload.directory.DefinitionDirectory;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.NativeRun;
import io.moorage.cli.workload.kind.Submission;
import io.moorage.workload.json.Cursor;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** The workloads whose {@code source} is one directory. */
record OwnedWorkloads(AskingVerb verb, String source) {
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    /** A workload, with the kind under which it is listed. */
    record Owned(KindClient kind, String id) {
        String label() {
            return kind.reference(id);
        }
    }

    /**
     * Returns the name that a directory has in every clone of its repository, or else its host and path. The variables in IDs are
     * appended, so that two environments have different owners whenever they have different workloads.
     */
    static OwnedWorkloads of(AskingVerb verb, String path, Optional<String> name, DefinitionDirectory directory) {
        var source = name.orElseGet(() -> origin(verb, Path.of(path)))
                + directory.environment().entrySet().stream()
                        .map(variable -> " " + variable.getKey() + "=" + variable.getValue())
                        .collect(Collectors.joining());
        if (source.length() > Cursor.NAME_LENGTH_MAX) {
            var digest = " " + UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8));
            source = source.substring(0, Cursor.NAME_LENGTH_MAX - digest.length()) + digest;
        }
        return new OwnedWorkloads(verb, source);
    }

    static String origin(AskingVerb verb, Path directory) {
        try {
            var origin = new Git(verb.surroundings().environment(), verb::warn).origin(directory);
            if (!origin.startsWith("/") && !origin.equals(directory.toRealPath().toString())) {
                return origin;
            }
            return (Files.isReadable(HOST_NAME)
                            ? Files.readString(HOST_NAME).strip()
                            : InetAddress.getLocalHost().getHostName())
                    + ":" + origin;
        } catch (IOException e) {
            throw FailedException.usage(
                    "Cannot identify the directory '%s'.".formatted(directory),
                    e.toString(),
                    "Name it with --source NAME.");
        }
    }

    /** Returns the workloads that the directory no longer defines. */
    List<Owned> obsolete(List<Submission> submissions) {
        // The master may know an ID in another spelling.
        submissions.forEach(Submission::validate);
        var kept = submissions.stream()
                .map(NativeRun.class::cast)
                .map(run -> key(run.kind(), run.id()))
                .collect(Collectors.toCollection(HashSet::new));
        var obsolete = new ArrayList<Owned>();
        for (var kind : KindClient.all(verb.master(), loading -> {
            throw loading;
        })) {
            var answer = kind.view("", "sources&source=" + MasterClient.query(source));
            // A kind without the format has no such view.
            if (answer.status() != 400 && answer.status() != 422) {
                answer.orFail(
                        "Cannot list the workloads of kind '%s'.".formatted(kind.name()),
                        "Fix the error above and retry.");
                Json.texts(answer.json().path("ids")).stream()
                        .filter(id -> kept.add(key(kind, id)))
                        .forEach(id -> obsolete.add(new Owned(kind, id)));
            }
        }
        return obsolete;
    }

    /** The kinds of a plugin share their paths, because it may report a definition of one kind under another. */
    private static String key(KindClient kind, String id) {
        return id.startsWith("/") ? kind.plugin() + id : kind.reference(id);
    }

    JsonNode preview(Owned owned) {
        verb.say("- " + owned.label());
        return result(owned);
    }

    /** Removes workloads and keeps their volumes. A removal that another workload blocks is repeated after the others. */
    List<JsonNode> prune(List<Owned> obsolete) {
        var remaining = new ArrayList<>(obsolete);
        while (!remaining.isEmpty()) {
            var failures = new ArrayList<FailedException>();
            boolean progress = remaining.removeIf(owned -> {
                try {
                    remove(owned);
                    return true;
                } catch (FailedException failed) {
                    failures.add(failed);
                    return false;
                }
            });
            if (!progress) {
                throw failures.getFirst();
            }
        }
        return obsolete.stream().map(OwnedWorkloads::result).toList();
    }

    private void remove(Owned owned) {
        var master = verb.master();
        var answer = owned.kind().delete(owned.id());
        if (!answer.notFound()) {
            answer.orFail("Cannot prune '%s'.".formatted(owned.label()), "Fix the error above and retry.");
        }
        verb.say("Pruned %s.".formatted(owned.label()));
        new VolumeCommands(verb, master).reportKept(owned.id());
    }

    private static JsonNode result(Owned owned) {
        return Json.object()
                .put("kind", owned.kind().name())
                .put("id", owned.id())
                .put("pruned", true);
    }
}
