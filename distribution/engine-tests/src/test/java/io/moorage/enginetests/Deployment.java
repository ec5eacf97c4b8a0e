package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** An engine's cluster on an offline host. */
record Deployment(OfflineHost host, String id) {
    JsonNode report() throws Exception {
        return host.get(OfflineHost.CLUSTERS + "/" + id);
    }

    boolean ready() throws Exception {
        return report().path("state").asText().equals("READY");
    }

    /** Returns the IDs of the running tasks of the components whose name starts with the text. */
    List<String> tasks(String component) throws Exception {
        return report().path("tasks")
                .valueStream()
                .filter(task -> task.path("component").asText().startsWith(component)
                        && task.path("state").asText().equals("TASK_RUNNING"))
                .map(task -> task.path("id").asText())
                .sorted()
                .toList();
    }

    String endpoint(String name) throws Exception {
        return report().path("endpoints")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText();
    }

    /** Runs the command that {@code moor run} suggests. */
    Shell.Job submitSuggestedJob() throws Exception {
        return host.shell.start(report().at("/hints/0/command").asText());
    }

    Map<String, String> environment(String task) {
        return host.processes(task).stream()
                .filter(process -> process.info().commandLine().orElse("").endsWith("sh .engine/supervisor"))
                .map(OfflineHost::environment)
                .findFirst()
                .orElseThrow();
    }

    Path sandbox(String task) {
        return Path.of(environment(task).get("MESOS_SANDBOX"));
    }

    /** Starts a client with a component's configuration. Unlike {@code moor exec}, it survives a restart of the master. */
    Shell.Job client(String component, String command) throws Exception {
        return host.shell.start(
                "cd $MESOS_SANDBOX; " + command, environment(tasks(component).getFirst()));
    }

    /** Kills every process of the tasks, and waits until their replacements are ready. */
    void crash(String... tasks) throws Exception {
        int before = tasks("").size();
        for (var task : tasks) {
            assertThat(host.processes(task)).isNotEmpty().allSatisfy(ProcessHandle::destroyForcibly);
        }
        host.await(
                "replacements",
                () -> Collections.disjoint(tasks(""), List.of(tasks))
                        && tasks("").size() == before
                        && ready());
    }

    void surviveMasterRestart() throws Exception {
        var before = tasks("");
        host.restartMaster();
        assertThat(tasks("")).isEqualTo(before);
    }
}
