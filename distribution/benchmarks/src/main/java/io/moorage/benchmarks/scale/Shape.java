package io.moorage.benchmarks.scale;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.replay.cluster.Workloads;
import java.util.Set;

/** The size of a cluster, and the definitions that fill it. What they do not set has its default. */
public record Shape(int agents, int workloads, int instances, Kind kind, int roles, Set<Feature> features) {
    static final int RACKS = 50;
    static final double TASK_CPUS = 0.1;
    private static final int TASK_MEM_MIB = 256;

    /** The room for the tasks of lost agents, and for an update's additional instances. */
    private static final double HEADROOM = 1.25;

    public enum Kind {
        service,
        job
    }

    public enum Feature {
        /** Each instance has a port. */
        ports,
        /** Each instance has a port with a health check, which passes after the task has started. */
        health,
        /** A constraint on an attribute, and spreading over racks. */
        spread
    }

    public long tasks() {
        return (long) workloads * instances;
    }

    Resources agentResources() {
        double tasks = Math.ceil(HEADROOM * tasks() / agents) + 2;
        return Resources.of(tasks * TASK_CPUS, tasks * TASK_MEM_MIB, 100_000)
                .with(Resources.PORTS, Value.Ranges.of(20_000, 32_000));
    }

    static String id(int workload) {
        return "w" + workload;
    }

    static String role(int number) {
        return "team" + number;
    }

    ObjectNode definition(int workload, String command) {
        var json = begin(kind, id(workload), command);
        if (kind == Kind.job) {
            json.put("array", instances).put("concurrency", instances);
        } else {
            json.put("instances", instances);
        }
        if (roles > 0) {
            json.put("role", role(workload % roles));
        }
        if (features.contains(Feature.ports) || features.contains(Feature.health)) {
            if (kind == Kind.job) {
                json.put("ports", 1);
            } else {
                json.put("port", 8080);
            }
            if (kind == Kind.service && !features.contains(Feature.health)) {
                json.put("health", "none");
            }
        }
        if (features.contains(Feature.spread)) {
            var constraints = json.putArray("constraints");
            constraints.addArray().add("rack").add("LIKE").add("r.*");
            constraints.addArray().add("rack").add("GROUP_BY").add(Integer.toString(Math.min(RACKS, agents)));
        }
        return json;
    }

    static ObjectNode begin(Kind kind, String id, String command) {
        return Workloads.begin(kind.name(), id)
                .put("command", command)
                .put("cpus", TASK_CPUS)
                .put("mem", TASK_MEM_MIB + "MiB");
    }
}
