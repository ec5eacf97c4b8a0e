package io.moorage.cli.workload;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.mount.VolumeUses;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Tells the master where the definitions of one command come from. The master decides from that which of them may share a volume. */
final class VolumeSharing {
    private VolumeSharing() {}

    /** Returns the parameters to append to the query of a definition's request. There are none without a named volume. */
    static String query(AskingVerb verb, Definition definition, List<Definition> all, Map<String, String> variables) {
        var own = volumes(definition);
        if (own.isEmpty()) {
            return "";
        }
        var with = all.stream()
                .filter(other -> !other.equals(definition) && !Collections.disjoint(own, volumes(other)))
                .map(other -> "&with=" + MasterClient.query(VolumeUses.workload(other.json())))
                .collect(Collectors.joining());
        var file = Path.of(definition.file());
        if (!Files.isRegularFile(file)) {
            return with;
        }
        var origin = OwnedWorkloads.origin(verb, file.toAbsolutePath().resolveSibling(".")) + new TreeMap<>(variables);
        return with + "&directory=" + UUID.nameUUIDFromBytes(origin.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> volumes(Definition definition) {
        return definition.links().volumes();
    }
}
