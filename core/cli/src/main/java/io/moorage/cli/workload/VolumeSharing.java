package io.moorage.cli.workload;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.mount.VolumeUses;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Tells the master where the definitions of one command come from. The master decides from that which of them may share a volume. */
final class VolumeSharing {
    private final AskingVerb verb;
    private final Map<String, String> variables;
    private final Map<Path, String> directories = new HashMap<>();

    VolumeSharing(AskingVerb verb, Map<String, String> variables) {
        this.verb = verb;
        this.variables = new TreeMap<>(variables);
    }

    /** Returns the parameters to append to the query of a definition's request. There are none without a named volume. */
    String query(Definition definition, List<Definition> all) {
        var own = volumes(definition);
        if (own.isEmpty()) {
            return "";
        }
        var with = all.stream()
                .filter(other -> !other.equals(definition) && !Collections.disjoint(own, volumes(other)))
                .map(other -> "&with=" + MasterClient.query(VolumeUses.workload(other.json())))
                .collect(Collectors.joining());
        return with + directory(definition).map("&directory="::concat).orElse("");
    }

    /** Returns the name that the directory of a definition with a named volume has with these variables. */
    Optional<String> directory(Definition definition) {
        var file = Path.of(definition.file());
        if (volumes(definition).isEmpty() || !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        return Optional.of(directories.computeIfAbsent(file.toAbsolutePath().resolveSibling("."), directory -> {
            var origin = ApplicationName.origin(verb, directory) + variables;
            return UUID.nameUUIDFromBytes(origin.getBytes(StandardCharsets.UTF_8))
                    .toString();
        }));
    }

    private static List<String> volumes(Definition definition) {
        return definition.links().volumes();
    }
}
