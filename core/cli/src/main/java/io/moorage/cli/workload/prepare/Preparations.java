package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.kind.KindClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prepares all local inputs of the definitions of one command, before any of them is submitted. */
public final class Preparations {
    private final List<Preparation> all;
    private final Verb verb;
    private final MasterClient master;
    private final JobRunner jobs;
    private final boolean dryRun;
    private final boolean replace;

    public Preparations(
            Verb verb, MasterClient master, JobRunner jobs, boolean dryRun, boolean replace, VariableFiles variables) {
        this(verb, master, jobs, dryRun, replace, create(variables, Optional.empty()));
    }

    private Preparations(
            Verb verb, MasterClient master, JobRunner jobs, boolean dryRun, boolean replace, List<Preparation> all) {
        this.all = all;
        this.verb = verb;
        this.master = master;
        this.jobs = jobs;
        this.dryRun = dryRun;
        this.replace = replace;
    }

    /** Returns the preparations of a single command, which reuses the Python packages of recent ones. */
    public static Preparations ofCommand(Verb verb, MasterClient master, JobRunner jobs) {
        var recent = new RecentLocks(verb.invocation().moorHome().resolve("python-locks"), verb.now());
        return new Preparations(verb, master, jobs, false, false, create(VariableFiles.NONE, Optional.of(recent)));
    }

    /** In the order in which they run. The check of stored images is first, so that it sees only those that the user has named. */
    private static List<Preparation> create(VariableFiles variables, Optional<RecentLocks> recent) {
        return List.of(
                new StoredImages(),
                new ModelPins(),
                new Builds(variables),
                new LocalImages(),
                new PythonLocks(variables, recent),
                new Workdirs(variables),
                new JobFiles(),
                new Uploads());
    }

    /** Replaces a definition's local inputs with valid values that refer to nothing. */
    public static void stub(ObjectNode definition) {
        create(VariableFiles.NONE, Optional.empty())
                .forEach(preparation -> tasks(definition, preparation).forEach(preparation::stub));
    }

    /** Changes the definitions in place. */
    public void resolve(List<Definition> definitions) throws InterruptedException {
        var destinations = new ArrayList<Destination>();
        for (var definition : definitions) {
            if (hasLocalInputs(definition)) {
                var role = role(definition, definitions.size() == 1);
                destinations.add(new Destination(verb, master, jobs, definition, definition.id(), role, dryRun));
            }
        }
        for (var destination : destinations) {
            for (var preparation : needed(destination.definition())) {
                for (var task : tasks(destination.definition().json(), preparation)) {
                    preparation.prepare(task, destination);
                }
            }
        }
    }

    /** Changes a part of an application in place. Starts no job. */
    public void resolvePart(Definition part, String id, String role) throws InterruptedException {
        var destination = new Destination(verb, master, jobs, part, id, role, dryRun);
        for (var preparation : needed(part)) {
            for (var task : tasks(part.json(), preparation)) {
                preparation.preparePart(task, destination);
            }
        }
    }

    public boolean hasLocalInputs(Definition definition) {
        if (needed(definition).isEmpty()) {
            return false;
        }
        // A plugin that accepts the path has a field of this name for another purpose.
        return !definition.has(Definition.Trait.MAY_OWN_PATHS)
                || !dryRun(definition, definition.json()).ok();
    }

    private List<Preparation> needed(Definition definition) {
        return all.stream()
                .filter(preparation -> definition.has(preparation.trait())
                        && !tasks(definition.json(), preparation).isEmpty())
                .toList();
    }

    private static List<ObjectNode> tasks(ObjectNode definition, Preparation preparation) {
        return Definition.tasks(definition).stream()
                .filter(preparation::appliesTo)
                .toList();
    }

    /**
     * Asks the plugin, because the role can follow from a group, a volume or the existing workload. A rejection is final only for
     * a definition that is alone, because it may depend on another one of its file.
     */
    private String role(Definition definition, boolean alone) {
        var named = definition.json().path("role");
        if (definition.has(Definition.Trait.STORED_ONLY)) {
            return named.isTextual() ? named.asText() : storedRole(definition);
        }
        var probe = definition.notation().standalone(definition.json());
        stub(probe);
        var known = dryRun(definition, probe);
        if (alone && known.invalid() && needed(definition).stream().anyMatch(Preparation::isSlow)) {
            Rejections.check(
                    known, definition, "Cannot run '%s'.".formatted(definition.file()), "Fix the file and retry.");
        }
        var role = known.json().has("role") ? known.json().get("role") : named;
        return role.isTextual() ? role.asText() : LocalBundle.defaultRole(master);
    }

    private String storedRole(Definition definition) {
        var stored = KindClient.named(master, definition.kindName()).view(definition.id(), "definition");
        return stored.ok() ? stored.json().at("/complete/role").asText("*") : LocalBundle.defaultRole(master);
    }

    private Answer dryRun(Definition definition, JsonNode json) {
        return KindClient.named(master, definition.kindName()).submit(json, true, true, replace);
    }
}
