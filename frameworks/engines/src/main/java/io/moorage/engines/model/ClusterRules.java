package io.moorage.engines.model;

import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.MachineChoice;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The validation rules that involve more than one field. */
record ClusterRules(ClusterSpec spec, Cursor root) {
    private static final int FILLED_CHARS_MAX = 32 * 1024;
    private static final String LONGEST_IP = "f".repeat(39);

    void check() {
        var components = spec.components().values();
        if (components.isEmpty()) {
            root.invalidAt("components", "Must not be empty.");
        }
        if (components.stream().mapToInt(component -> component.scaling().max()).sum() > ClusterReader.TASKS_MAX) {
            root.invalidAt("components", "Too many tasks in one cluster (limit %d).", ClusterReader.TASKS_MAX);
        }
        if (root.get(ClusterReader.REVOCABLE).asBoolean()
                && components.stream()
                        .noneMatch(component -> component.scaling().scalable() && component.volumeMib() == 0)) {
            root.invalidAt(ClusterReader.REVOCABLE, "Needs a scalable component without a persistent volume.");
        }
        if (components.stream()
                        .map(component -> component.task().machines().remoteRegions())
                        .distinct()
                        .count()
                > 1) {
            root.invalidAt(
                    MachineChoice.REMOTE_REGIONS,
                    "Must be the same for all components, because they run in one region. Set it once for the cluster.");
        }
        var variables = new HashMap<>(Map.of(Variables.CLUSTER_ID, ""));
        for (var component : components) {
            var path = "components/" + component.name();
            checkHooks(path, component.program());
            checkScaling(path, component);
            checkRevocable(path, component);
            checkFiles(path, component);
            checkGeneratedSecrets(path, component);
            if (!component.scaling().scalable()) {
                variables.putAll(sampleAddress(component));
                variables.put(Variables.taskOf(component), "");
            }
        }
        checkPlaceholders("endpoints", spec.endpoints().values(), variables);
        checkPlaceholders("hints", spec.hints().values(), variables);
    }

    private void checkHooks(String path, Program program) {
        if (!program.hooks().containsKey("command")) {
            root.invalidAt(path + "/command", "Must not be empty.");
        }
        if (!program.version().isEmpty()
                && program.home().isEmpty()
                && !program.hooks().containsKey("install")) {
            root.invalidAt(path + "/version", "Needs an 'install' script.");
        }
    }

    private void checkScaling(String path, Component component) {
        var scaling = component.scaling();
        if (!scaling.scalable() && scaling.count() != 1) {
            root.invalidAt(path + "/count", "Must be 1, because the component is not scalable.");
        }
        if (scaling.max() > scaling.count()
                && (scaling.demandFrom().isEmpty() || !scaling.scalable() || component.volumeMib() > 0)) {
            root.invalidAt(path + "/max", "Needs a scalable component that has 'demandFrom' and no volume.");
        }
        if (DemandCodes.of(spec, component).count() > DemandCodes.CODES_MAX) {
            root.invalidAt(
                    path + "/separateDemands",
                    "The 'max' of its components, plus 1 for each, must add up to at most %d.",
                    DemandCodes.CODES_MAX);
        }
        Stream.concat(component.uses().stream(), scaling.demandFrom().stream())
                .filter(name -> !spec.components().containsKey(name)
                        || spec.component(name).scaling().scalable())
                .forEach(name -> root.invalidAt(
                        path,
                        "'uses' and 'demandFrom' must name components that are not scalable, unlike '%s'.",
                        name));
    }

    private void checkRevocable(String path, Component component) {
        if (component.revocable() && component.volumeMib() > 0) {
            root.invalidAt(
                    path + "/revocable",
                    "A component with a persistent volume cannot be revocable. Remove 'revocable' or 'volume'.");
        } else if (component.revocable() && !component.scaling().scalable()) {
            root.invalidAt(
                    path + "/revocable",
                    "Only a scalable component can be revocable. Set it on the workers, or once for the cluster.");
        }
    }

    private void checkGeneratedSecrets(String path, Component component) {
        var program = component.program();
        Stream.of(
                        program.files().keySet(),
                        program.config().keySet(),
                        component.volumeMib() > 0 ? List.of("data") : List.<String>of())
                .flatMap(Collection::stream)
                .map(file -> file.split("/", 2)[0])
                .distinct()
                .filter(component.generatedSecrets()::contains)
                .forEach(name -> root.invalidAt(
                        path + "/generatedSecrets",
                        "'%s' is also the path of a file, directory or volume. Use another name.",
                        name));
    }

    /** Returns the variables of a component's tasks, with their longest values. */
    static Map<String, String> variables(ClusterSpec spec, Component component) {
        var variables = Variables.ofTask(spec, component, "", 0, false, false);
        variables.putAll(Variables.ownAddress(component, LONGEST_IP, samplePorts(component)));
        component.dependencies().forEach(name -> variables.putAll(sampleAddress(spec.component(name))));
        return variables;
    }

    private void checkFiles(String path, Component component) {
        var variables = variables(spec, component);
        var program = component.program();
        program.files().forEach((file, text) -> checkFile(path + "/files/" + file, file, List.of(text), variables));
        program.config()
                .forEach((file, properties) ->
                        checkFile(path + "/config/" + file, file, properties.values(), variables));
    }

    private void checkFile(String path, String file, Collection<String> texts, Map<String, String> variables) {
        if (!file.matches("\\w[\\w.-]*(/\\w[\\w.-]*)*") || file.matches("stdout|stderr")) {
            root.invalidAt(path, "Must be a path in the sandbox, such as 'conf/site.xml'.");
        }
        checkPlaceholders(path, texts, variables);
    }

    private void checkPlaceholders(String path, Collection<String> texts, Map<String, String> variables) {
        long length = 0;
        for (var text : texts) {
            length += text.length();
            for (var name : Placeholders.names(text)) {
                if (!variables.containsKey(name)) {
                    root.invalidAt(
                            path,
                            "Unknown variable '%s'. Valid variables: %s.",
                            Cursor.shorten(name),
                            new TreeSet<>(variables.keySet()));
                    return;
                }
                length += variables.get(name).length();
            }
        }
        if (length > FILLED_CHARS_MAX) {
            root.invalidAt(path, "Too long with its variables filled in (limit %d characters).", FILLED_CHARS_MAX);
        }
    }

    private static Map<String, String> sampleAddress(Component component) {
        return Variables.address(component, LONGEST_IP, samplePorts(component));
    }

    private static List<Integer> samplePorts(Component component) {
        return Collections.nCopies(component.portCount(), 65_535);
    }
}
