package io.moorage.benchmarks.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.MasterClient;
import io.moorage.replay.cluster.Workloads;
import io.moorage.workload.format.Units;

/** The apps that benchmarks make: small, one beside the other, without a back-off. */
public record Apps(MasterClient master) {
    /** Takes a definition with PUT, even during a deployment. */
    public static final String SUBMIT = "/moorage/v1/workloads/service?force=true";

    /** What the ids of its tasks begin with. */
    public static String name(int number) {
        return "bench_" + number;
    }

    public static String path(int number) {
        return "/bench/" + number;
    }

    public static ObjectNode process(int number, String command) {
        return service(path(number), command, 0.001, 1).put("backoff", "none");
    }

    public static ObjectNode service(String id, String command, double cpus, double memMib) {
        return Workloads.service(id).put("command", command).put("cpus", cpus).put("mem", Units.size(memMib));
    }

    /** Gives a service a free port without a health check. */
    public static ObjectNode withPort(ObjectNode service) {
        return service.put("port", "auto").put("health", "none");
    }

    public void create(ObjectNode app) {
        master.put(SUBMIT, app).orFail("Cannot create a benchmark app.", "Run the benchmark with a smaller load.");
    }

    public void delete(int number) {
        master.delete("/v2/apps" + path(number)).orFail("Cannot delete a benchmark app.", "Run the benchmark again.");
    }
}
