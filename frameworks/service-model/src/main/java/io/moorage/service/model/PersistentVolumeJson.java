package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.mount.VolumePaths;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.spec.ConstraintReader;
import io.moorage.workload.spec.SpecLimits;
import io.moorage.workload.volume.VolumeSpec;
import io.moorage.workload.volume.VolumeSpec.DiskType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Marathon's syntax for persistent local volumes. An app or pod that has any is called resident. */
final class PersistentVolumeJson {
    private PersistentVolumeJson() {}

    /** Returns the volumes sorted by path, so that reordering them is no change. */
    static List<VolumeSpec> readAll(Cursor app, boolean hasImage) {
        var volumes = new TreeMap<String, VolumeSpec>();
        for (var entry : entries(app)) {
            entry.object("persistent")
                    .flatMap(persistent -> read(entry, persistent))
                    .ifPresent(volume -> {
                        if (volumes.put(volume.containerPath(), volume) != null) {
                            entry.invalidAt("containerPath", "Two persistent volumes have this path. Rename one.");
                        } else if (!hasImage) {
                            VolumePaths.problemWithoutImage(volume.containerPath())
                                    .ifPresent(problem -> entry.invalidAt("containerPath", "%s", problem));
                        }
                    });
        }
        return List.copyOf(volumes.values());
    }

    /** Returns the names of volumes by their path. Marathon ignores such a name, so one that is not short text is dropped. */
    static Map<String, String> readNames(Cursor app) {
        var names = new TreeMap<String, String>();
        for (var entry : entries(app)) {
            var name = entry.get("persistent").path("name");
            if (name.isTextual() && name.textValue().length() <= AppLimits.NAME_LENGTH_MAX) {
                names.put(entry.get("containerPath").asText(), name.textValue());
            }
        }
        return names;
    }

    private static List<Cursor> entries(Cursor app) {
        return app.object("container")
                .map(at -> at.objects("volumes", SpecLimits.VOLUMES_MAX))
                .orElse(List.of());
    }

    private static Optional<VolumeSpec> read(Cursor entry, Cursor persistent) {
        var path = readPath(entry);
        var type = persistent.choice("type", DiskType.class, DiskType.ROOT);
        int size = persistent.integer("size", 1, 1, Integer.MAX_VALUE);
        if (!persistent.has("size")) {
            persistent.wrongTypeAt("size", "error.path.missing");
        }
        var sizeMax = persistent.integer("maxSize", 1, Integer.MAX_VALUE);
        if (sizeMax.isPresent() && (type != DiskType.MOUNT || sizeMax.get() <= size)) {
            persistent.invalid("'maxSize' needs type 'mount' and must be larger than 'size'.");
        }
        var constraints = ConstraintReader.read(persistent);
        if (!constraints.isEmpty() && type == DiskType.ROOT) {
            persistent.invalid("Constraints need type 'path' or 'mount'.");
        }
        if (!constraints.stream()
                .allMatch(constraint -> constraint.field().equals("path")
                        && Set.of(Constraint.Operator.LIKE, Constraint.Operator.UNLIKE)
                                .contains(constraint.operator()))) {
            persistent.invalidAt("constraints", "Only LIKE and UNLIKE on 'path' are supported.");
        }
        var profile = persistent.text("profileName", AppLimits.NAME_LENGTH_MAX).filter(name -> !name.isEmpty());
        return entry.problems().all().isEmpty()
                ? Optional.of(new VolumeSpec(path, size, type, sizeMax, profile, constraints))
                : Optional.empty();
    }

    private static String readPath(Cursor entry) {
        var path = entry.requiredText("containerPath", AppLimits.NAME_LENGTH_MAX);
        VolumePaths.problem(path).ifPresent(problem -> entry.invalidAt("containerPath", "%s", problem));
        if (!entry.text("mode", "RW", AppLimits.NAME_LENGTH_MAX).equalsIgnoreCase("RW")) {
            entry.invalidAt("mode", "Must be RW for a persistent volume.");
        }
        if (entry.has("external")) {
            entry.invalid("A volume cannot be both persistent and external.");
        }
        return path;
    }

    /** Fills in the strategies of a resident app, whose instances cannot be replaced on another agent. */
    static void addDefaults(ObjectNode app) {
        app.putIfAbsent("unreachableStrategy", app.textNode("disabled"));
        app.putIfAbsent("upgradeStrategy", app.objectNode());
        if (app.get("upgradeStrategy") instanceof ObjectNode strategy) {
            strategy.putIfAbsent("minimumHealthCapacity", app.numberNode(0.5));
            strategy.putIfAbsent("maximumOverCapacity", app.numberNode(0));
        }
    }

    static void check(Cursor app, AppDefinition.Lifecycle lifecycle) {
        if (lifecycle.upgrade().maximumOverCapacity() > 0) {
            app.invalidAt("upgradeStrategy/maximumOverCapacity", "Must be 0 with persistent volumes.");
        }
        if (lifecycle.rollout().canaries() > 0) {
            app.invalidAt("upgradeStrategy/canaries", "Must be 0 with persistent volumes.");
        }
        if (!(lifecycle.unreachable() instanceof AppDefinition.UnreachableStrategy.Disabled)) {
            app.invalidAt("unreachableStrategy", "Must be \"disabled\" with persistent volumes.");
        }
    }

    static void write(ObjectNode app, List<VolumeSpec> volumes, Map<String, String> names) {
        for (var volume : volumes) {
            var json = app.withArray("/container/volumes")
                    .addObject()
                    .put("containerPath", volume.containerPath())
                    .put("mode", "RW")
                    .putObject("persistent")
                    .put("type", volume.type().name().toLowerCase(Locale.ROOT))
                    .put("size", volume.sizeMib());
            Optional.ofNullable(names.get(volume.containerPath())).ifPresent(name -> json.put("name", name));
            volume.sizeMaxMib().ifPresent(size -> json.put("maxSize", size));
            volume.profile().ifPresent(name -> json.put("profileName", name));
            var constraints = json.putArray("constraints");
            volume.constraints()
                    .forEach(one -> constraints
                            .addArray()
                            .add(one.field())
                            .add(one.operator().name())
                            .add(one.value().orElseThrow()));
        }
        if (!volumes.isEmpty()) {
            app.putObject("residency")
                    .put("relaunchEscalationTimeoutSeconds", 3600)
                    .put("taskLostBehavior", "WAIT_FOREVER");
        }
    }
}
