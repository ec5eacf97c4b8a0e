package io.moorage.service.engine.launch;

import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AddressVariables;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Networking;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The variables that Marathon gave each task. */
public final class TaskEnvironment {
    /** Longer keys and values of labels are left out, as Marathon did. */
    private static final int LABEL_LENGTH_MAX = 512;

    private static final Pattern NOT_IN_NAMES = Pattern.compile("[^A-Z0-9_]");

    private static final String BY_SERVICE_PORT = "MOORAGE_SERVICE_PORT_";

    private TaskEnvironment() {}

    static SortedMap<String, String> of(App app, String taskId, String host, List<Integer> hostPorts) {
        var definition = app.definition();
        var env = common(app, definition, taskId, host);
        definition.spec().image().ifPresent(image -> env.put("MARATHON_APP_DOCKER_IMAGE", image));
        putPorts(env, definition, hostPorts, 0);
        return env;
    }

    /** @param own the indexes of the container's own ports */
    static SortedMap<String, String> ofContainer(
            App pod,
            String name,
            AppDefinition task,
            List<Integer> own,
            String taskId,
            String host,
            List<Integer> hostPorts) {
        var env = common(pod, task, taskId, host);
        env.put("MARATHON_CONTAINER_ID", name);
        putEndpoints(env, task.networking(), hostPorts);
        putPorts(env, task, task.networking().reachable(hostPorts), own.isEmpty() ? hostPorts.size() : own.getFirst());
        return env;
    }

    /** Returns the names of the variables of one of an app's tasks, from a launch with made-up values. */
    static Set<String> names(AppDefinition definition, AppDefinition task) {
        var app = App.created(definition, Instant.EPOCH, false);
        var ports = definition.networking().ports().stream()
                .map(definition.networking()::demanded)
                .toList();
        var env = definition.isPod()
                ? ofContainer(app, "", task, List.of(0), "", "", ports)
                : of(app, "", "", definition.networking().reachable(ports));
        return env.keySet();
    }

    /** Returns the variables that can have a host port. An update may move a port, so the position comes last. */
    public static List<String> hostPortNames(AppDefinition app, int index) {
        var port = app.networking().ports().get(index);
        var names = new ArrayList<String>();
        port.name().ifPresent(name -> names.add((app.isPod() ? "EP_HOST_" : "PORT_") + variable(name)));
        if (port.servicePort() != 0) {
            names.add(BY_SERVICE_PORT + port.servicePort());
        }
        names.add("PORT" + index);
        return List.copyOf(names);
    }

    /** Returns the variables that both an app's task and a pod's container get. */
    private static SortedMap<String, String> common(App app, AppDefinition task, String taskId, String host) {
        var env = new TreeMap<String, String>();
        if (task.behavior().variables().host()) {
            env.put("HOST", host);
        }
        env.put("MESOS_TASK_ID", taskId);
        env.put("MARATHON_APP_ID", app.id().value());
        putShared(env, "MARATHON_APP_VERSION", Timestamps.print(app.version()));
        var prefix = app.definition().isPod() ? "MARATHON_CONTAINER_RESOURCE_" : "MARATHON_APP_RESOURCE_";
        var sizes = task.spec().sizes();
        putShared(env, prefix + "CPUS", Double.toString(sizes.cpus()));
        putShared(env, prefix + "MEM", Double.toString(sizes.mem()));
        putShared(env, prefix + "DISK", Double.toString(sizes.disk()));
        putShared(env, prefix + "GPUS", sizes.gpuAmount().toString());
        putLabels(env, task);
        return env;
    }

    private static void putEndpoints(SortedMap<String, String> env, Networking networking, List<Integer> hostPorts) {
        for (int i = 0; i < hostPorts.size(); i++) {
            var port = networking.ports().get(i);
            var name = variable(port.name().orElseThrow());
            int hostPort = hostPorts.get(i);
            putShared(env, "ENDPOINT_" + name, String.valueOf(port.inside(hostPort)));
            if (hostPort != Networking.UNPUBLISHED) {
                putShared(env, "EP_HOST_" + name, String.valueOf(hostPort));
            }
            if (port.containerPort() != 0) {
                putShared(env, "EP_CONTAINER_" + name, String.valueOf(port.containerPort()));
            }
        }
    }

    private static void putLabels(SortedMap<String, String> env, AppDefinition definition) {
        var names = new StringBuilder();
        definition.labels().forEach((key, value) -> {
            var name = variable(key);
            if (key.length() <= LABEL_LENGTH_MAX && value.length() <= LABEL_LENGTH_MAX) {
                putShared(env, "MARATHON_APP_LABEL_" + name, value);
                names.append(names.isEmpty() ? "" : " ").append(name);
            }
        });
        putShared(env, "MARATHON_APP_LABELS", names.toString());
    }

    /** @param first the index of the task's first port; beyond the ports if it has none */
    private static void putPorts(
            SortedMap<String, String> env, AppDefinition task, List<Integer> hostPorts, int first) {
        var variables = task.behavior().variables();
        if (variables.eachPort()) {
            putEachPort(env, task, hostPorts);
        }
        if (variables.portList() && !hostPorts.isEmpty()) {
            putShared(
                    env,
                    "PORTS",
                    String.join(",", hostPorts.stream().map(String::valueOf).toList()));
        }
        if (variables.port() != AddressVariables.Port.NONE && first < hostPorts.size()) {
            int onHost = hostPorts.get(first);
            boolean listening = variables.port() == AddressVariables.Port.LISTENING;
            putShared(
                    env,
                    "PORT",
                    String.valueOf(
                            listening ? task.networking().ports().get(first).inside(onHost) : onHost));
        }
    }

    private static void putEachPort(SortedMap<String, String> env, AppDefinition definition, List<Integer> hostPorts) {
        var ports = definition.networking().ports();
        for (int i = 0; i < hostPorts.size(); i++) {
            var port = String.valueOf(hostPorts.get(i));
            putShared(env, "PORT" + i, port);
            int requested = definition.networking().requested(ports.get(i));
            if (requested != 0) {
                putShared(env, "PORT_" + requested, port);
            }
            ports.get(i).name().ifPresent(name -> putShared(env, "PORT_" + variable(name), port));
            if (ports.size() > 1 && ports.get(i).servicePort() != 0) {
                putShared(env, BY_SERVICE_PORT + ports.get(i).servicePort(), port);
            }
        }
    }

    private static String variable(String name) {
        return NOT_IN_NAMES.matcher(name.toUpperCase(Locale.ROOT)).replaceAll("_");
    }

    /** Interns the variable, because the master keeps the environment of every task and most of it repeats. */
    private static void putShared(SortedMap<String, String> env, String name, String value) {
        env.put(name.intern(), value.intern());
    }
}
