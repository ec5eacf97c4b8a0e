package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Why an app is as it is, as the service framework answers it to {@code embed=moorage.explain}. */
public record Explanation(JsonNode json) {
    /** How a task ended that nobody had asked to end. */
    public record Exit(JsonNode json) {
        public String taskId() {
            return json.path("taskId").asText();
        }

        public String agentId() {
            return json.path("agentId").asText();
        }

        public String host() {
            return json.path("host").asText();
        }

        public String at() {
            return json.path("at").asText();
        }

        public String message() {
            return json.path("message").asText();
        }

        /** "exit code 1", "signal 9", "out of memory". */
        public String how() {
            if (failedHealthCheck()) {
                return "failed health check";
            }
            JsonNode exit = json.path("exit");
            if (exit.has("code")) {
                return "exit code " + exit.path("code").asInt();
            }
            if (exit.has("signal")) {
                return "signal " + exit.path("signal").asInt();
            }
            return exit.has("outOfMemory")
                    ? "out of memory"
                    : json.path("state").asText("unknown");
        }

        public boolean failedHealthCheck() {
            return json.path("failedHealthCheck").asBoolean();
        }

        public String sentence() {
            if (failedHealthCheck()) {
                return "%s on %s was %s"
                        .formatted(Task.name(taskId()), host(), message().replaceFirst("^K", "k"));
            }
            boolean repeats = message().matches("Command exited with status \\d+");
            return "%s on %s exited: %s%s"
                    .formatted(
                            Task.name(taskId()),
                            host(),
                            how(),
                            message().isEmpty() || repeats ? "." : ". " + message());
        }
    }

    public int waiting() {
        return json.path("waiting").asInt();
    }

    public Optional<Instant> nextTryAt() {
        return Words.instant(json.path("nextTryAt").asText(""));
    }

    public List<String> sentences() {
        return Json.texts(json.path("sentences"));
    }

    /** Returns the sentences without those on exits and checks if the causes, which may be newer, report them. */
    public List<String> sentencesBeside(Causes causes) {
        var reported = new ArrayList<>(failingChecks());
        exits().forEach(exit -> reported.add(exit.json().path("sentence").asText()));
        return sentences().stream()
                .filter(sentence -> causes.all().isEmpty() || !reported.contains(sentence))
                .toList();
    }

    /** The newest first. */
    public List<Exit> exits() {
        return Json.elements(json.path("lastExits")).stream().map(Exit::new).toList();
    }

    public Optional<AppDeployment> deployment() {
        return json.optional("deployment").map(AppDeployment::new);
    }

    public List<String> failingChecks() {
        return Json.texts(json.path("failingChecks"));
    }

    /** Returns the IDs of the tasks that left discovery because they stopped passing the readiness check. */
    List<String> unreadyTasks() {
        return Json.texts(json.path("unreadyTasks"));
    }

    /** Returns a state as the console shows it: an app is unhealthy while it waits for an unreachable instance. */
    String shown(String state) {
        return state.equals("waiting") && !json.path("unreachableTasks").isEmpty() ? "unhealthy" : state;
    }

    public boolean outdated(Task task) {
        return Json.texts(json.path("outdatedTasks")).contains(task.id());
    }

    /** Returns how long the youngest instance has been working. */
    Optional<Duration> shortestUptime() {
        return json.optional("shortestUptimeMillis").map(millis -> Duration.ofMillis(millis.asLong()));
    }

    /** Returns the {@code version} and {@code message} of a recently failed deployment. */
    public Optional<JsonNode> failedDeployment() {
        return json.optional("failedDeployment");
    }
}
