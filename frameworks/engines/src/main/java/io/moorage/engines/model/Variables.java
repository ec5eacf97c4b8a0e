package io.moorage.engines.model;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The values that hooks find in their environment, and that fill placeholders. */
public final class Variables {
    public static final String CLUSTER_ID = "CLUSTER_ID";

    /** The path of the file with the values that change while a task runs. */
    public static final String UPDATES = "ENGINE_UPDATES";

    public static final String DEMANDS = "ENGINE_DEMANDS";

    private Variables() {}

    /** Returns whether a name belongs to the supervisor. */
    static boolean reserved(String name) {
        return name.startsWith("ENGINE_") && !name.equals("ENGINE_CACHE");
    }

    /** Returns a modifiable map with all of a task's variables except addresses. */
    public static Map<String, String> ofTask(
            ClusterSpec spec, Component component, String clusterId, int index, boolean elastic, boolean firstStart) {
        var variables = new HashMap<>(sizes("", component));
        variables.putAll(demandedSizes(spec, component));
        variables.putAll(Map.of(
                CLUSTER_ID,
                clusterId,
                "COMPONENT",
                component.name(),
                "INDEX",
                Integer.toString(index),
                "ELASTIC",
                Boolean.toString(elastic),
                "FIRST_START",
                Boolean.toString(firstStart)));
        variables.putAll(component.task().env());
        return variables;
    }

    public static boolean readsUpdates(Component component) {
        return component.program().mentions(UPDATES);
    }

    /** Returns whether a component reads the sizes of its workers only from variables, so that it must restart to learn new ones. */
    public static boolean needsFixedSizes(ClusterSpec spec, Component source) {
        return spec.scaledBy(source).stream().anyMatch(other -> source.program().mentionsPrefix(prefix(other)))
                && !readsUpdates(source);
    }

    /** Returns what a component learns at its launch of those for which it reports demand. */
    public static Map<String, String> demandedSizes(ClusterSpec spec, Component source) {
        var variables = workerSizes(spec, source);
        if (source.scaling().separateDemands()) {
            variables.put(DEMANDS, DemandCodes.of(spec, source).toString());
        }
        return variables;
    }

    /** Returns the sizes and limits of the components for which this one reports demand. */
    public static Map<String, String> workerSizes(ClusterSpec spec, Component source) {
        var variables = new HashMap<String, String>();
        for (var other : spec.scaledBy(source)) {
            if (source.scaling().workerSizes()) {
                variables.putAll(sizes(prefix(other), other));
            }
            if (source.program().mentions(prefix(other) + "MAX")
                    && !source.task().env().containsKey(prefix(other) + "MAX")) {
                variables.put(
                        prefix(other) + "MAX", Integer.toString(other.scaling().max()));
            }
        }
        return variables;
    }

    /** Returns an instance's address as the instance itself sees it. */
    public static Map<String, String> ownAddress(Component component, String ip, List<Integer> ports) {
        var variables = prefixedAddress("", component, ip, ports);
        variables.putAll(address(component, ip, ports));
        return variables;
    }

    /** Returns a component's address as others see it. A scalable component has none. */
    public static Map<String, String> address(Component component, String ip, List<Integer> ports) {
        return component.scaling().scalable() ? Map.of() : prefixedAddress(prefix(component), component, ip, ports);
    }

    public static String taskOf(Component component) {
        return prefix(component) + "TASK";
    }

    private static Map<String, String> prefixedAddress(
            String prefix, Component component, String ip, List<Integer> ports) {
        var variables = new HashMap<>(Map.of(prefix + "IP", ip));
        int next = 0;
        for (var named : component.ports().entrySet()) {
            variables.put(
                    prefix + "PORT_" + named.getKey().toUpperCase(Locale.ROOT),
                    ports.subList(next, next + named.getValue()).stream()
                            .map(String::valueOf)
                            .collect(Collectors.joining(",")));
            next += named.getValue();
        }
        return variables;
    }

    private static Map<String, String> sizes(String prefix, Component component) {
        var sizes = component.task().sizes();
        return Map.of(
                prefix + "CPUS",
                Long.toString((long) Math.ceil(sizes.cpus())),
                prefix + "MEM",
                Long.toString((long) sizes.mem()),
                prefix + "GPUS",
                Integer.toString(sizes.gpus()));
    }

    private static String prefix(Component component) {
        return component.name().toUpperCase(Locale.ROOT) + "_";
    }
}
