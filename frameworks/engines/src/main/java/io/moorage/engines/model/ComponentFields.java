package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.VolumeSettings;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Layers;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The reader and writer of one component in the format {@code moorage: 1}. */
final class ComponentFields {
    static final Layers LAYERS = BundledFields.engineComponent();

    /** Validates merged components and gives them their defaults. */
    static final FieldTable MERGED = new FieldTable(
            "engine",
            List.of(Field.object(ClusterReader.COMPONENTS, "", LAYERS.fields())
                    .map("NAME", ComponentReader.ENTRIES_MAX)
                    .inheriting(LAYERS.fields())));

    static final String INSTANCES = "instances";
    static final String SCALE = "scale";
    static final String STOP_TIMEOUT = "stopTimeout";

    private static final String VOLUME = "data";
    private static final List<String> WITHOUT_RESTART =
            List.of(INSTANCES, SCALE, "handOver", "handOverTimeout", "drainTimeout", "stopHint");

    private ComponentFields() {}

    static Component read(String name, Values json, Predicate<String> launchVariables, String digest) {
        ComponentReader.checkName(name, json.cursor());
        var task = task(json, launchVariables);
        int volumeMib = volumeMib(json);
        var own = task.mounts().stream()
                .filter(mount -> volumeMib > 0 && mount.path().equals(VOLUME))
                .findFirst();
        var shared = task.mounts().stream()
                .filter(mount -> !own.equals(Optional.of(mount)))
                .toList();
        var component = new Component(
                name,
                task.withOptions(task.options().withMounts(shared)),
                scaling(json),
                json.texts("after"),
                json.texts("uses"),
                ComponentReader.ports(json.cursor()),
                volumeMib,
                own.flatMap(NamedMount::settings).orElse(VolumeSettings.DEFAULT),
                program(json),
                ComponentReader.generatedSecrets(json.cursor()),
                digest);
        ComponentReader.check(component, json.cursor());
        // The engine's own virtual environment would hide the other one.
        if (json.has("python")
                && json.optionalText("install").orElse("").contains("-m venv")
                && !(component.program().version() + component.program().home()).isEmpty()) {
            json.invalid(
                    "python",
                    "Cannot be combined with 'version' or 'home'. List the engine in the requirements instead, such as ray[default] or dask[complete].");
        }
        json.objectByName("files").keySet().stream()
                .filter(json.json().path("config")::has)
                .forEach(path -> json.invalid(
                        "files", "'%s' is one of the engine's own files. Set it in 'config' instead.", path));
        return component;
    }

    /** Reads the task fields. An instance's own volume is among the mounts, because it has the fields of a named one. */
    static TaskSpec task(Values json, Predicate<String> launchVariables) {
        var own = ownVolume(json.json());
        own.ifPresent(volume -> volume.put("name", "own--" + VOLUME));
        var task = TaskFields.read(json, launchVariables);
        own.ifPresent(volume -> volume.remove("name"));
        return task;
    }

    /** Returns the entry of the volume that each instance has for itself. */
    static Optional<ObjectNode> ownVolume(JsonNode component) {
        return component.path("volumes").get(VOLUME) instanceof ObjectNode volume
                        && volume.has("size")
                        && !volume.has("name")
                ? Optional.of(volume)
                : Optional.empty();
    }

    private static Component.Scaling scaling(Values json) {
        var scale = json.object(SCALE);
        int min = scale.map(range -> range.integer("min")).orElse(json.integer(INSTANCES));
        int max = scale.map(range -> range.integer("max")).orElse(min);
        if (max < min) {
            json.invalid(SCALE, "'max' must be at least 'min', which is %d.", min);
        }
        return new Component.Scaling(
                min,
                max,
                json.flag("scalable"),
                json.optionalText("demandFrom").filter(name -> !name.isEmpty()),
                json.flag("handOver"),
                json.flag("workerSizes"),
                json.flag("separateDemands"),
                json.seconds("handOverTimeout"));
    }

    private static int volumeMib(Values json) {
        var volumes = json.objectByName("volumes");
        Optional.ofNullable(volumes.get(VOLUME))
                .filter(volume -> volume.has("name") && volume.has("size") && json.flag("scalable"))
                .ifPresent(
                        volume -> volume.invalid(
                                "name",
                                "All instances would share this volume, but 'data' is where each keeps its own files. Remove 'name', or use another path."));
        volumes.values().removeIf(volume -> volume.has("name"));
        volumes.forEach((path, volume) -> {
            if (volume.has("size")
                    && (!path.equals(VOLUME)
                            || volume.has("host")
                            || volume.has("writers")
                            || volume.flag("readOnly"))) {
                volume.invalid(
                        "",
                        "An engine's volume without a name must have the path 'data', and no other fields than 'size', 'snapshots' and 'recover'.");
            }
        });
        return Optional.ofNullable(volumes.get(VOLUME))
                .filter(volume -> volume.has("size"))
                .map(volume -> (int) Math.ceil(volume.mib("size")))
                .orElse(0);
    }

    private static Program program(Values json) {
        var cursor = json.cursor();
        var properties = new TreeMap<String, SortedMap<String, String>>();
        json.json().path("config").forEachEntry((path, file) -> {
            if (file.isObject()) {
                properties.put(path, ComponentReader.properties(cursor, path));
            }
        });
        return ComponentReader.program(
                cursor,
                json.textByName("config"),
                properties,
                json.seconds("readyTimeout"),
                json.seconds("drainTimeout"));
    }

    /** Returns the complete form of a component, which may come from the older syntax. */
    static ObjectNode write(Component component, Consumer<String> lost) {
        var json = JsonText.object();
        TaskFields.writeProgram(json, component.task(), lost);
        TaskFields.writePlacement(json, component.task(), lost);
        json.put(STOP_TIMEOUT, Units.text(component.stopTimeout())).remove("command");
        writeScaling(json, component.scaling());
        writeProgram(json, component.program());
        component.after().forEach(json.putArray("after")::add);
        component.uses().forEach(json.putArray("uses")::add);
        component.generatedSecrets().forEach(json.putArray("generatedSecrets")::add);
        component.ports().forEach(json.putObject("ports")::put);
        if (component.volumeMib() > 0) {
            json.withObjectProperty("volumes")
                    .withObjectProperty(VOLUME)
                    .put("size", Units.size(component.volumeMib()));
        }
        var complete = complete(json, lost);
        return json.has(SCALE) ? complete.without(INSTANCES) : complete;
    }

    private static void writeScaling(ObjectNode json, Component.Scaling scaling) {
        if (scaling.max() > scaling.count()) {
            json.putObject(SCALE).put("min", scaling.count()).put("max", scaling.max());
        } else {
            json.put(INSTANCES, scaling.count());
        }
        scaling.demandFrom().ifPresent(source -> json.put("demandFrom", source));
        json.put("scalable", scaling.scalable())
                .put("handOver", scaling.handOver())
                .put("workerSizes", scaling.workerSizes())
                .put("separateDemands", scaling.separateDemands())
                .put("handOverTimeout", Units.seconds(scaling.handOverSeconds()));
    }

    private static void writeProgram(ObjectNode json, Program program) {
        Map.of(
                        "version",
                        program.version(),
                        "home",
                        program.home(),
                        "javaHome",
                        program.javaHome(),
                        "stopHint",
                        program.stopHint())
                .forEach((name, text) -> {
                    if (!text.isEmpty()) {
                        json.put(name, text);
                    }
                });
        program.hooks().forEach(json::put);
        program.java().forEach(json.putArray("java")::add);
        program.requires()
                .forEach(one -> json.withArrayProperty("requires")
                        .addObject()
                        .put("check", one.check())
                        .put("message", one.message()));
        var config = json.putObject("config");
        program.config().forEach((path, properties) -> properties.forEach(config.putObject(path)::put));
        program.files().forEach(config::put);
        json.put("readyTimeout", Units.seconds(program.readySeconds()))
                .put("drainTimeout", Units.seconds(program.stopSeconds()));
    }

    /** Returns the values of a component for which no layer has any. */
    static ObjectNode defaults() {
        return complete(JsonText.object(), lost -> {});
    }

    private static ObjectNode complete(ObjectNode component, Consumer<String> lost) {
        var document = MERGED.begin("engine");
        document.putObject(ClusterReader.COMPONENTS).set("one", component);
        var problems = new Problems(Dialect.NATIVE);
        var complete = MERGED.read(document, problems).json().withObject("/components/one");
        problems.all()
                .forEach(problem -> lost.accept(
                        "'%s': %s".formatted(problem.path().replace("/components/one/", ""), problem.message())));
        return complete;
    }

    /** Returns the settings whose change restarts a component's tasks, in a form that does not depend on the syntax. */
    static JsonNode restartSettings(Component component) {
        return write(component, lost -> {})
                .remove(WITHOUT_RESTART)
                .put("volumeSettings", component.volumeSettings().toString());
    }
}
