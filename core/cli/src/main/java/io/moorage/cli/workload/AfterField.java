package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Prerequisites;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.workload.format.bundled.BundledFields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The {@code after} of definitions in the format {@code moorage: 1}. A framework knows only its own kind, so references to other kinds
 * are taken out of the definition, and the CLI waits for those workloads.
 */
final class AfterField {
    /** What must be ready or have succeeded before a definition is submitted: definitions of this command, and existing workloads. */
    record Waits(List<Definition> siblings, List<WorkloadReport> existing) {
        static final Waits NONE = new Waits(List.of(), List.of());
    }

    private final MasterClient master;
    private final Prerequisites prerequisites;
    private final Map<List<String>, List<String>> outsideKinds = new HashMap<>();

    AfterField(MasterClient master, List<Definition> definitions) {
        this.master = master;
        prerequisites = new Prerequisites(definitions);
    }

    /** Returns the definitions that others wait for.  */
    Set<Definition> prerequisitesOf(List<Definition> definitions) {
        var found = Collections.newSetFromMap(new IdentityHashMap<Definition, Boolean>());
        definitions.stream()
                .forEach(definition -> definition
                        .links()
                        .after()
                        .forEach(reference -> found.addAll(prerequisites.find(definition, reference))));
        return found;
    }

    /** Leaves only the references that the framework handles. */
    Waits resolve(Definition definition) {
        if (definition.links().after().isEmpty()) {
            return Waits.NONE;
        }
        var waits = new Waits(new ArrayList<>(), new ArrayList<>());
        var kept = definition.json().arrayNode();
        for (var reference : definition.links().after()) {
            var siblings = prerequisites.find(definition, reference);
            var existing = siblings.isEmpty() ? existing(definition, reference) : List.<WorkloadReport>of();
            var kinds = Stream.concat(
                            siblings.stream().map(sibling -> sibling.kindName()),
                            existing.stream().map(report -> report.definedAs()))
                    .distinct()
                    .toList();
            if (kinds.size() > 1) {
                throw ambiguous(definition, reference, kinds);
            }
            // Services and jobs are ordered by their own frameworks.
            boolean own = kinds.equals(List.of(definition.kindName()))
                    && (definition.has(Definition.Trait.PATH_ID)
                            || definition.json().path("kind").asText().equals("job"));
            if (own && !siblings.isEmpty() && !definition.has(Definition.Trait.PATH_ID)) {
                kept.add(siblings.getFirst().id());
            } else if (own || kinds.isEmpty()) {
                kept.add(own ? reference.substring(reference.indexOf(':') + 1) : reference);
            }
            // Services that are submitted separately do not share a deployment, which would order them.
            if (!own || definition.has(Definition.Trait.PATH_ID)) {
                waits.siblings().addAll(siblings);
                waits.existing().addAll(own ? List.of() : existing);
            }
        }
        if (kept.isEmpty()) {
            definition.json().remove("after");
        } else {
            definition.json().set("after", kept);
        }
        return waits;
    }

    /** Writes the kind before each reference to a workload outside the command, as an application needs it. */
    void qualify(Definition definition) {
        var qualified = definition.links().after().stream()
                .map(reference -> reference.contains(":")
                                || !prerequisites.find(definition, reference).isEmpty()
                        ? reference
                        : prefix(definition, reference) + reference)
                .toList();
        if (!qualified.equals(definition.links().after())) {
            qualified.forEach(definition.json().putArray("after")::add);
        }
    }

    private String prefix(Definition definition, String reference) {
        var meanings = definition.has(Definition.Trait.PATH_ID)
                ? Prerequisites.servicePaths(definition, reference)
                : List.<String>of();
        var kinds = outsideKinds.computeIfAbsent(
                List.of(definition.kindName(), reference, meanings.toString()),
                any -> existing(definition, reference).stream()
                        .map(WorkloadReport::definedAs)
                        .distinct()
                        .toList());
        if (kinds.size() > 1) {
            throw ambiguous(definition, reference, kinds);
        }
        return kinds.isEmpty() ? "" : kinds.getFirst() + ":";
    }

    private static FailedException ambiguous(Definition definition, String reference, List<String> kinds) {
        return FailedException.refused(
                "Cannot run '%s' from '%s'.".formatted(definition.id(), definition.file()),
                "'%s' in 'after' is ambiguous: the kinds %s have this ID."
                        .formatted(reference, String.join(" and ", kinds)),
                "Write it as '%s:%s'.".formatted(kinds.getFirst(), reference));
    }

    private List<WorkloadReport> existing(Definition definition, String reference) {
        int colon = reference.indexOf(':');
        var prefix = reference.substring(0, Math.max(0, colon));
        var id = reference.substring(colon + 1);
        var wanted = prefix.isEmpty() ? "" : BundledFields.route(Json.object().put("kind", prefix));
        var kinds = KindClient.all(master, loading -> {
            throw loading;
        });
        // A plugin may report the workloads of a definition under another of its kinds.
        Function<String, List<KindClient>> ofPlugin = name -> kinds.stream()
                .filter(kind -> kinds.stream()
                        .anyMatch(named ->
                                named.name().equals(name) && named.plugin().equals(kind.plugin())))
                .toList();
        var relative = definition.has(Definition.Trait.PATH_ID)
                ? ofPlugin.apply(definition.kindName())
                : List.<KindClient>of();
        var found = (prefix.isEmpty() ? kinds : ofPlugin.apply(wanted))
                .stream()
                        .flatMap(kind -> (relative.contains(kind)
                                        ? Prerequisites.servicePaths(definition, id)
                                        : List.of(id))
                                .stream().flatMap(path -> kind.find(path).stream()))
                        .filter(report -> prefix.isEmpty()
                                || report.kind().equals(wanted)
                                || report.definedAs().equals(wanted))
                        .filter(report -> !report.definedAs().equals(definition.kindName())
                                || !report.id().equals(definition.id()))
                        .toList();
        var own = found.stream()
                .filter(report -> report.definedAs().equals(definition.kindName()))
                .toList();
        return own.isEmpty() ? found : own;
    }
}
