package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.workload.format.Units;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The definitions of a check: a pool with one machine, a job that listens there, and one that connects from elsewhere. The pool and
 * running tasks end by themselves if nobody removes them.
 *
 * @param original the operator's definition, complete and in the format {@code moorage: 1}
 * @param type the name of the machine type to rent
 * @param id the ID of the temporary pool, which starts those of the jobs
 */
record Trial(ObjectNode original, String type, String id) {
    /** The time for each step but the machine's boot and its return. */
    static final Duration STEP_MAX = Duration.ofMinutes(3);

    /** The file in the listener's sandbox that holds its port. */
    static final String PORT_FILE = "port";

    private static final int PRIORITY_MAX = 1_000_000;

    static Trial of(ObjectNode original, Optional<String> typeName, String id) {
        var type = original.path("types")
                .propertyStream()
                .filter(one -> typeName.map(one.getKey()::equals).orElse(true))
                .min(Comparator.comparingDouble(
                        one -> one.getValue().path("pricePerHour").asDouble()))
                .map(Map.Entry::getKey)
                .orElseThrow(() -> FailedException.usage(
                        "Cannot check pool '%s'.".formatted(original.path("id").asText()),
                        typeName.map("It has no type '%s'."::formatted).orElse("It has no machine types."),
                        "Name one of the file's 'types'."));
        return new Trial(original, type, id);
    }

    Duration joinTimeout() {
        return Units.duration(original.path("joinTimeout").asText()).orElseThrow();
    }

    List<String> runtimes() {
        return Json.texts(original.path("runtimes"));
    }

    String price() {
        return original.path("types").path(type).path("pricePerHour").asText();
    }

    String listenerId() {
        return id + "-listen";
    }

    String callerId() {
        return id + "-connect";
    }

    ObjectNode pool() {
        var pool = original.deepCopy()
                .put("id", id)
                .put("min", 1)
                .put("max", 1)
                .put("removeAfter", Units.text(lifetime()));
        pool.remove(List.of("budgetPerHour", "rebalance", "source"));
        pool.withObjectProperty("types").retain(type);
        return pool;
    }

    /** Uses the Java runtime that every agent has, and serves a directory that holds only the check's ID. */
    ObjectNode listener() {
        var command = """
                set -e; mkdir www; echo %s >www/id; "$JAVA_HOME/bin/jwebserver" --version
                echo "$PORT0" >draft; mv draft %s
                exec "$JAVA_HOME/bin/jwebserver" -J-Xmx32m -b 0.0.0.0 -p "$PORT0" -d "$PWD/www"
                """.formatted(id, PORT_FILE);
        return job(listenerId(), "IS", command).put("ports", 1).put("mem", "128MiB");
    }

    /** The address comes from an agent, so it stays out of the command. */
    ObjectNode caller(String host, int port) {
        var command = """
                for attempt in $(seq 12); do
                  timeout 4 bash -c 'exec 3<>"/dev/tcp/$TO_HOST/$TO_PORT" && printf "GET /id HTTP/1.0\\r\\n\\r\\n" >&3 && cat <&3' | grep -q %s && exit
                  sleep 1
                done
                exit 1
                """.formatted(id);
        var job = job(callerId(), "UNLIKE", command);
        job.putObject("env").put("TO_HOST", host).put("TO_PORT", String.valueOf(port));
        return job;
    }

    private ObjectNode job(String jobId, String poolOperator, String command) {
        var job = Json.object()
                .put("moorage", 1)
                .put("kind", "job")
                .put("id", jobId)
                .put("command", command)
                .put("cpus", 0.1)
                .put("mem", "32MiB")
                .put("priority", PRIORITY_MAX)
                .put("interruptible", true)
                .put("remoteRegions", true)
                .put("timeout", STEP_MAX.multipliedBy(2).toSeconds() + "s")
                .put("forgetAfter", "1h");
        job.putArray("constraints")
                .addArray()
                .add(MachineAttributes.POOL)
                .add(poolOperator)
                .add(id);
        return job;
    }

    private Duration lifetime() {
        return joinTimeout().plus(STEP_MAX.multipliedBy(4));
    }
}
