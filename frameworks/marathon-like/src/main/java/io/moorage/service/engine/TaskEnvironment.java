package io.moorage.service.engine;

import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Networking;
import io.moorage.service.model.Timestamps;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The variables that Marathon gave each task. */
final class TaskEnvironment {
    /** Longer keys and values of labels are left out, as Marathon did. */
    private static final int LABEL_LENGTH_MAX = 512;

    private TaskEnvironment() {}

    static SortedMap<String, String> of(App app, String taskId, String host, List<Integer> hostPorts) {
        var definition = app.definition();
        var env = common(app, definition, taskId, host);
        definition.spec().image().ifPresent(image -> env.put("MARATHON_APP_DOCKER_IMAGE", image));
        putPorts(env, definition, hostPorts);
        return env;
    }

    /** Returns the variables that both an app's task and a pod's container get. */
    static SortedMap<String, String> common(App app, AppDefinition task, String taskId, String host) {
        var env = new TreeMap<String, String>();
        env.put("HOST", host);
        env.put("MESOS_TASK_ID", taskId);
        env.put("MARATHON_APP_ID", app.id().value());
        env.put("MARATHON_APP_VERSION", Timestamps.print(app.version()));
        var prefix = app.definition().isPod() ? "MARATHON_CONTAINER_RESOURCE_" : "MARATHON_APP_RESOURCE_";
        var sizes = task.spec().sizes();
        env.put(prefix + "CPUS", Double.toString(sizes.cpus()));
        env.put(prefix + "MEM", Double.toString(sizes.mem()));
        env.put(prefix + "DISK", Double.toString(sizes.disk()));
        env.put(prefix + "GPUS", Integer.toString(sizes.gpus()));
        putLabels(env, task);
        return env;
    }

    static void putEndpoints(SortedMap<String, String> env, Networking networking, List<Integer> hostPorts) {
        for (int i = 0; i < hostPorts.size(); i++) {
            var port = networking.ports().get(i);
            var name = variable(port.name().orElseThrow());
            int hostPort = hostPorts.get(i);
            env.put("ENDPOINT_" + name, String.valueOf(port.inside(hostPort)));
            if (hostPort != Networking.UNPUBLISHED) {
                env.put("EP_HOST_" + name, String.valueOf(hostPort));
            }
            if (port.containerPort() != 0) {
                env.put("EP_CONTAINER_" + name, String.valueOf(port.containerPort()));
            }
        }
    }

    private static void putLabels(SortedMap<String, String> env, AppDefinition definition) {
        var names = new StringBuilder();
        definition.labels().forEach((key, value) -> {
            var name = variable(key);
            if (key.length() <= LABEL_LENGTH_MAX && value.length() <= LABEL_LENGTH_MAX) {
                env.put("MARATHON_APP_LABEL_" + name, value);
                names.append(names.isEmpty() ? "" : " ").append(name);
            }
        });
        env.put("MARATHON_APP_LABELS", names.toString());
    }

    private static void putPorts(SortedMap<String, String> env, AppDefinition definition, List<Integer> hostPorts) {
        var ports = definition.networking().ports();
        for (int i = 0; i < hostPorts.size(); i++) {
            var port = String.valueOf(hostPorts.get(i));
            env.put("PORT" + i, port);
            int requested = definition.networking().requested(ports.get(i));
            if (requested != 0) {
                env.put("PORT_" + requested, port);
            }
            ports.get(i).name().ifPresent(name -> env.put("PORT_" + variable(name), port));
        }
        if (!hostPorts.isEmpty()) {
            env.put("PORT", String.valueOf(hostPorts.get(0)));
            env.put(
                    "PORTS",
                    String.join(",", hostPorts.stream().map(String::valueOf).toList()));
        }
    }

    private static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "_");
    }
}
