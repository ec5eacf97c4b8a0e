package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.compatibility.GeneratedDefinitions.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Runs the same definitions on a release and on this version, and compares what their tasks see. Only variables that start with
 * {@code MOORAGE_} may be new.
 */
final class TaskComparison {
    /** The generated fields with which a task still starts on the test's agent. */
    private static final Set<String> RUNNABLE = Set.of(
            "id",
            "name",
            "cmd",
            "command",
            "schedule",
            "containers",
            "cpus",
            "mem",
            "disk",
            "array",
            "env",
            "environment",
            "environmentVariables",
            "labels",
            "ports",
            "portDefinitions",
            "gang",
            "matrix",
            "retry",
            "retries",
            "timeoutSeconds",
            "owner",
            "description",
            "unknown",
            "files",
            "role");

    /**
     * Writes one file for each task. The user and the limits appear as further variables. The file is written outside the
     * directory that the test lists, and moved there when complete.
     */
    private static final String PROBE = """
            out="$(dirname "$0")/seen/$1${MOORAGE_INDEX:+-$MOORAGE_INDEX}${MESOS_CONTAINER_NAME:+-$MESOS_CONTAINER_NAME}"
            { env; echo "(user)=$(id -u)"; echo "(umask)=$(umask)"; echo "(open files)=$(ulimit -n)"
              echo "(files)=$(ls -A | grep -v '^[.]moor' | xargs)"; echo "(input)=$(readlink /proc/$$/fd/0)"; } > "$0.${out##*/}.$$"
            mv "$0.${out##*/}.$$" "$out"
            [ -z "$MARATHON_APP_ID" ] || exec sleep 3600
            """;

    /** What depends on the moment or on chance: times, UUIDs, task tags, ports and process IDs. */
    private static final Pattern VOLATILE = Pattern.compile("20\\d\\d-\\d\\d-\\d\\dT[\\d:.]+Z|[0-9a-f-]{36}|\\d{4,}");

    /** Variables that hold a task's random ID or ports, or a path with the ID. */
    private static final Pattern RANDOM_VALUES = Pattern.compile(
            "(?i).*(TASK_ID|TOKEN|MOORAGE_PORTS|FRAMEWORK_ID|EXECUTOR_ID|SANDBOX|DIRECTORY|PWD|RESULT|HOME)");

    private TaskComparison() {}

    static void assertSame(ProcessCluster old, ProcessCluster current) throws Exception {
        var sample = sample();

        var before = run(old, sample);
        var now = run(current, sample);

        assertThat(before).hasSizeGreaterThan(25);
        assertThat(now).containsOnlyKeys(before.keySet());
        var differences = new ArrayList<String>();
        before.forEach((task, seen) -> {
            var seenNow = now.getOrDefault(task, Map.of());
            seen.forEach((name, value) -> {
                if (!value.equals(seenNow.get(name))) {
                    differences.add("%s: %s was '%s', is now '%s'".formatted(task, name, value, seenNow.get(name)));
                }
            });
            seenNow.keySet().stream()
                    .filter(name -> !seen.containsKey(name) && !name.startsWith("MOORAGE_"))
                    .forEach(name -> differences.add("%s: %s is new".formatted(task, name)));
        });
        assertThat(differences).isEmpty();
    }

    /** The generated definitions that can run here, and some with a kind. */
    private static List<Submission> sample() throws IOException {
        var sample = new ArrayList<>(GeneratedDefinitions.of("t", 3, 60).stream()
                .filter(submission -> canRun(submission.body()))
                .toList());
        for (var given : Trees.resource("definition-parts.json").required("withKind")) {
            sample.add(new Submission(
                    "/moorage/v1/workloads/" + given.required("kind").asText(), "", (ObjectNode) given));
        }
        return sample;
    }

    private static boolean canRun(JsonNode body) {
        return body.propertyStream().allMatch(field -> RUNNABLE.contains(field.getKey()))
                && body.path("mem").asDouble() < 1000
                && body.path("array").asInt() < 3
                && body.findValues("image").isEmpty()
                && body.path("containers").size() < 2;
    }

    /** Returns what each task saw. Removes the definitions that the cluster rejects from the sample. */
    private static Map<String, Map<String, String>> run(ProcessCluster cluster, List<Submission> sample)
            throws Exception {
        var directory = cluster.home();
        var seen = Files.createDirectory(directory.resolve("seen"));
        var probe = Files.writeString(directory.resolve("probe"), PROBE);
        var expected = new ArrayList<String>();
        for (var submission : List.copyOf(sample)) {
            var body = submission.body();
            var id = body.path(body.has("id") ? "id" : "name").asText();
            var text = body.toString().replace("\"true\"", "\"sh %s %s\"".formatted(probe, id));
            if (cluster.request("POST", submission.url(), text).statusCode() >= 300 || !text.contains("probe")) {
                sample.remove(submission);
                continue;
            }
            if (body.has("schedule")) {
                cluster.send("PUT", "/scheduler/job/" + id, "");
            }
            boolean two = body.path("array").asInt() == 2 || body.has("matrix");
            expected.addAll(two ? List.of(id + "-0", id + "-1") : List.of(id));
        }
        ProcessCluster.AWAIT.untilAsserted("every task has run", () -> {
            var names = Archives.read(seen).keySet();
            assertThat(expected).allMatch(id -> names.stream().anyMatch(file -> file.matches(id + "(-\\w+)?")));
        });
        return read(seen, directory);
    }

    private static Map<String, Map<String, String>> read(Path seen, Path directory) throws IOException {
        var tasks = new TreeMap<String, Map<String, String>>();
        for (var file : Archives.read(seen).keySet()) {
            var variables = new TreeMap<String, String>();
            for (var line : Files.readAllLines(seen.resolve(file))) {
                var parts = line.replace(directory.toString(), "CLUSTER").split("=", 2);
                variables.put(
                        parts[0].replaceAll("\\d{5}", "N"),
                        parts.length < 2 || RANDOM_VALUES.matcher(parts[0]).matches()
                                ? ""
                                : VOLATILE.matcher(parts[1]).replaceAll("N"));
            }
            tasks.put(file, variables);
        }
        return tasks;
    }
}
