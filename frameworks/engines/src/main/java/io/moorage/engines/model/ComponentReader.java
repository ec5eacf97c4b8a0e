package io.moorage.engines.model;

import static io.moorage.workload.json.Cursor.NAME_LENGTH_MAX;
import static io.moorage.workload.json.Cursor.VALUE_LENGTH_MAX;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.VolumeSettings;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.ExecutorSpec;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.SpecReader;
import io.moorage.workload.spec.TaskCommand;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Reads a component in the older syntax. {@link ComponentFields} shares the fields that are spelled alike. */
final class ComponentReader extends SpecReader {
    static final int ENTRIES_MAX = 32;
    /** The master expects a task to stop within this time, and then looks for other room. */
    private static final int HAND_OVER_SECONDS = 600;

    private static final int GENERATED_MAX = 8;
    private static final int PORTS_MAX = 1024;
    private static final int PROPERTIES_MAX = 1024;
    private static final int SECONDS_MAX = 7 * 24 * 3600;

    Component component(String name, Cursor json) {
        var task = read(json);

        var settings = new TreeMap<String, JsonNode>();
        json.node().forEachEntry(settings::put);
        settings.keySet().removeAll(Set.of("count", "max", "handOver", "handOverSeconds", "stopSeconds", "stopHint"));
        var component = new Component(
                name,
                task,
                scaling(json),
                json.texts("after", ENTRIES_MAX, NAME_LENGTH_MAX),
                json.texts("uses", ENTRIES_MAX, NAME_LENGTH_MAX),
                ports(json),
                json.integer("volume", 0, 0, Integer.MAX_VALUE),
                VolumeSettings.DEFAULT,
                program(
                        json,
                        json.textByName("files", ENTRIES_MAX),
                        config(json),
                        json.integer("readySeconds", 600, 1, SECONDS_MAX),
                        json.integer("stopSeconds", 24 * 3600, 1, SECONDS_MAX)),
                generatedSecrets(json),
                UUID.nameUUIDFromBytes(settings.toString().getBytes(UTF_8)).toString());
        check(component, json);
        json.rejectUnknown();
        return component;
    }

    static void check(Component component, Cursor json) {
        component.task().env().keySet().stream()
                .filter(Variables::reserved)
                .sorted()
                .forEach(variable -> json.invalidAt("env", "The variable '%s' is reserved.", variable));
        if (component.portCount() > PORTS_MAX) {
            json.invalidAt("ports", "Too many ports (limit %d).", PORTS_MAX);
        }
    }

    /** Returns a placeholder, because every task starts the supervisor. */
    @Override
    protected TaskCommand command(Cursor json) {
        return TaskCommand.ofShell("");
    }

    @Override
    protected boolean readsWorkdir() {
        return true;
    }

    @Override
    protected MachineChoice machines(Cursor json) {
        return MachineChoice.read(json);
    }

    @Override
    protected RoleClaim claim(Cursor json) {
        return RoleClaim.DEFAULT.withRevocable(json.bool(ClusterReader.REVOCABLE, false));
    }

    @Override
    protected Optional<ExecutorSpec> executor(Cursor json) {
        return Optional.empty();
    }

    @Override
    protected NetworkSpec network(Cursor json) {
        return NetworkSpec.HOST;
    }

    static void checkName(String name, Cursor json) {
        if (!name.matches("[a-z][a-z0-9_]{0,31}")) {
            json.invalid("The name must be a lower-case letter and up to 31 more letters, digits or underscores.");
        }
    }

    private static Component.Scaling scaling(Cursor json) {
        int count = json.integer("count", 1, 0, ClusterReader.TASKS_MAX);
        return new Component.Scaling(
                count,
                Math.max(count, json.integer("max", 0, 0, ClusterReader.DEMAND_MAX)),
                json.bool("scalable", false),
                json.text("demandFrom", NAME_LENGTH_MAX),
                json.bool("handOver", true),
                json.bool("workerSizes", true),
                json.bool("separateDemands", false),
                json.integer("handOverSeconds", HAND_OVER_SECONDS, 1, SECONDS_MAX));
    }

    static List<String> generatedSecrets(Cursor json) {
        var names = json.texts("generatedSecrets", GENERATED_MAX, NAME_LENGTH_MAX);
        if (!names.stream().allMatch(name -> name.matches("(?!std(out|err)$)\\w[\\w.-]{0,62}"))) {
            json.invalidAt("generatedSecrets", "Must be names of files in the sandbox, such as 'cluster.key'.");
        }
        return names;
    }

    static SortedMap<String, Integer> ports(Cursor json) {
        var ports = new TreeMap<String, Integer>();
        json.entries("ports", ENTRIES_MAX).forEach((name, entry) -> {
            checkName(name, entry);
            ports.put(name, json.object("ports").orElseThrow().integer(name, 1, 1, PORTS_MAX));
        });
        return ports;
    }

    static Program program(
            Cursor json,
            SortedMap<String, String> files,
            SortedMap<String, SortedMap<String, String>> config,
            int readySeconds,
            int stopSeconds) {
        var version = json.text("version", "", 64);
        if (!version.matches("[\\w.+-]*")) {
            json.invalidAt("version", "Must consist of letters, digits, '.', '+', '-' and '_'.");
        }
        var hooks = new TreeMap<String, String>();
        for (var hook : List.of("install", "authenticates", "command", "ready", "monitor", "stop")) {
            json.text(hook, VALUE_LENGTH_MAX)
                    .filter(script -> !script.isBlank())
                    .ifPresent(script -> hooks.put(hook, script));
        }
        return new Program(
                version,
                json.text("home", "", 4096),
                json.array("java", ENTRIES_MAX).stream()
                        .flatMap(entry -> entry.asAmount(999).stream())
                        .map(Double::intValue)
                        .toList(),
                json.text("javaHome", "", 4096),
                json.objects("requires", ENTRIES_MAX).stream()
                        .map(ComponentReader::requirement)
                        .toList(),
                hooks,
                files,
                config,
                readySeconds,
                stopSeconds,
                json.text("stopHint", "", 1024));
    }

    private static Program.Requirement requirement(Cursor json) {
        var requirement = new Program.Requirement(
                json.requiredText("check", VALUE_LENGTH_MAX), json.requiredText("message", 1024));
        json.rejectUnknown();
        return requirement;
    }

    private static SortedMap<String, SortedMap<String, String>> config(Cursor json) {
        var files = new TreeMap<String, SortedMap<String, String>>();
        for (var path : json.entries("config", ENTRIES_MAX).keySet()) {
            files.put(path, properties(json, path));
        }
        return files;
    }

    static SortedMap<String, String> properties(Cursor json, String path) {
        var properties = new TreeMap<String, String>();
        json.object("config").orElseThrow().entries(path, PROPERTIES_MAX).forEach((key, value) -> {
            if (key.chars().anyMatch(Character::isISOControl)) {
                value.invalid("The name must not contain control characters.");
            }
            properties.put(
                    key,
                    value.node().isNumber() || value.node().isBoolean()
                            ? value.node().asText()
                            : value.asText(VALUE_LENGTH_MAX).orElse(""));
        });
        return properties;
    }
}
