package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.workload.spec.SharedFields;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Replaces the local directories in the {@code workdir} fields of a file with the IDs of their bundles. */
final class Workdirs {
    /** Stands for a bundle in the dry run that finds the role to upload to. */
    private static final String PLACEHOLDER = BundleManifest.idOf("0".repeat(64));

    private final Map<Path, LocalBundle> bundles = new HashMap<>();
    private final Verb verb;
    private final MasterClient master;
    private final boolean upload;
    private final boolean replace;

    /** Without {@code upload}, it only computes the IDs. */
    Workdirs(Verb verb, MasterClient master, boolean upload, boolean replace) {
        this.verb = verb;
        this.master = master;
        this.upload = upload;
        this.replace = replace;
    }

    /** Changes the definition in place. A directory is relative to the definition's file. */
    void resolve(Definition definition) {
        var holders =
                definition.readsSharedFields() ? Definition.localWorkdirs(definition.json()) : List.<ObjectNode>of();
        // A plugin that accepts the path has a field of this name for another purpose.
        if (holders.isEmpty()
                || (definition.kind() == Definition.Kind.OTHER
                        && !definition.isNative()
                        && dryRun(definition, definition.json()).ok())) {
            return;
        }
        var local = holders.stream().map(holder -> read(definition, holder)).toList();
        var role = role(definition, local.getFirst());
        for (int i = 0; i < holders.size(); i++) {
            holders.get(i)
                    .put(
                            SharedFields.WORKDIR,
                            upload ? local.get(i).upload(role) : local.get(i).id(role));
        }
    }

    private LocalBundle read(Definition definition, ObjectNode holder) {
        var given = holder.get(SharedFields.WORKDIR).asText();
        try {
            if (given.isBlank()) {
                throw new InvalidPathException(given, "It is empty");
            }
            var directory = Path.of(definition.file())
                    .toAbsolutePath()
                    .resolveSibling(given)
                    .normalize();
            return bundles.computeIfAbsent(directory, path -> new LocalBundle(verb, master, path, List.of()));
        } catch (InvalidPathException e) {
            throw FailedException.refused(
                    "Invalid 'workdir' in '%s', line %d."
                            .formatted(definition.file(), definition.source().line(holder, SharedFields.WORKDIR)),
                    e.getReason() + ".",
                    "Name a local directory, such as \".\".");
        }
    }

    /**
     * Asks the plugin, because the role can follow from a group, a volume or the existing workload. A rejection is reported by the
     * submission, and need not be final here: the definition may depend on another one of its file.
     */
    private String role(Definition definition, LocalBundle bundle) {
        var probe = definition.json().deepCopy();
        if (definition.isNative()) {
            probe.remove(List.of("after", "source"));
        }
        Definition.localWorkdirs(probe).forEach(holder -> holder.put(SharedFields.WORKDIR, PLACEHOLDER));
        var known = definition.isStored()
                ? master.get(MasterClient.path("/moorage/v1/batch/_stored", definition.id()))
                        .json()
                : dryRun(definition, probe).json();
        var named = definition.json().path("role");
        return definition.isStored() && named.isTextual()
                ? named.asText()
                : known.path("role").asText(named.asText(bundle.defaultRole()));
    }

    private Answer dryRun(Definition definition, JsonNode json) {
        var kind = definition.isNative()
                ? KindClient.forFormat(master, definition.kindName())
                : KindClient.named(master, definition.kindName());
        return kind.submit(json, true, true, replace);
    }
}
