package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.Suspension;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** One app as {@code /v2/apps} shows it. */
public record App(JsonNode json) {
    public String id() {
        return json.path("id").asText();
    }

    public int instances() {
        return json.path(json.has("tasksDesired") ? "tasksDesired" : "instances")
                .asInt(1);
    }

    /** Returns how many instances have exited with code 0 and are not replaced. */
    int finished() {
        return json.path("everyAgent").asBoolean() || asleep()
                ? 0
                : json.path("instances").asInt(1) - instances();
    }

    boolean asleep() {
        return explanation().json().has("asleepSince");
    }

    public int running() {
        return json.path("tasksRunning").asInt();
    }

    public int staged() {
        return json.path("tasksStaged").asInt();
    }

    public int healthy() {
        return json.path("tasksHealthy").asInt();
    }

    public int unhealthy() {
        return json.path("tasksUnhealthy").asInt();
    }

    public boolean checked() {
        return !json.path("healthChecks").isEmpty();
    }

    public boolean deploying() {
        return !json.path("deployments").isEmpty();
    }

    public String version() {
        return json.path("version").asText();
    }

    public String configVersion() {
        return json.path("versionInfo").path("lastConfigChangeAt").asText(version());
    }

    public List<Task> tasks() {
        return Json.elements(json.path("tasks")).stream().map(Task::new).toList();
    }

    public Explanation explanation() {
        return new Explanation(json.path("moorage.explain"));
    }

    /** One word for where it stands. */
    public String state() {
        if (asleep()) {
            return "asleep";
        }
        if (instances() == 0 && running() + staged() == 0) {
            return finished() > 0 ? "finished" : "suspended";
        }
        if (unhealthy() > 0) {
            return "unhealthy";
        }
        if (running() >= instances() && staged() == 0 && !deploying()) {
            return "running";
        }
        if (staged() > 0) {
            return "starting";
        }
        return running() < instances() ? "waiting" : "deploying";
    }

    /** Whether all that is wanted is there, of this version, and works. */
    public boolean settled() {
        return !deploying() && staged() == 0 && running() == instances() && (!checked() || healthy() == instances());
    }

    /** Returns the outcome to print after following a deployment that is waiting for the user. */
    public Optional<String> onHold() {
        return explanation().deployment().flatMap(open -> open.onHold(id()));
    }

    /** Returns {@code http} or {@code https} if a check, the name or a proxy label of the first port shows its protocol. */
    Optional<String> firstPortScheme() {
        var mapping = json.path("container").findPath("portMappings").path(0);
        var name = (mapping.isObject() ? mapping : json.at("/portDefinitions/0"))
                .path("name")
                .asText();
        var health = json.path("healthChecks")
                .valueStream()
                .filter(check -> check.path("portIndex").asInt() == 0 && !check.hasNonNull("port"));
        var readiness = json.path("readinessChecks")
                .valueStream()
                .filter(check -> check.path("portName").asText().equals(name));
        var labels = json.path("labels");
        var proxyMode = labels.path("HAPROXY_0_MODE").asText(labels.has("HAPROXY_0_VHOST") ? "http" : "");
        return Stream.concat(
                        Stream.concat(health, readiness)
                                .map(check -> check.path("protocol").asText()),
                        Stream.of(name, proxyMode))
                .map(hint -> hint.toLowerCase(Locale.ROOT).replace("mesos_", ""))
                .filter(hint -> hint.equals("http") || hint.equals("https"))
                .findFirst();
    }

    /** Returns the app's step in its open deployment, or 0. */
    int step() {
        return explanation().deployment().map(AppDeployment::step).orElse(0);
    }

    /** Prints the last lines of {@code moor run}. */
    void printOutcome(Verb verb, Runnable printRoutes) {
        var notRunning = onHold().or(() -> Suspension.notice(id(), json));
        if (notRunning.isPresent()) {
            verb.say(notRunning.get());
            return;
        }
        verb.say(runningLine() + (checked() && !asleep() && (instances() > 0 || finished() == 0) ? ", healthy." : "."));
        printRoutes.run();
        tasks().stream()
                .filter(Task::running)
                .flatMap(task -> task.address().stream())
                .findFirst()
                .map(address -> firstPortScheme().map(scheme -> scheme + "://").orElse("") + address)
                .ifPresent(verb::say);
    }

    String runningLine() {
        if (asleep()) {
            return "%s is asleep; a request wakes it".formatted(id());
        }
        if (instances() == 0 && finished() > 0) {
            return "%1$s has finished with exit code 0; 'moor restart %1$s' runs it again".formatted(id());
        }
        return "%s is running: %d of %s".formatted(id(), running(), Words.count(instances(), "instance"));
    }

    /** Returns whether the app's own part of a deployment is done, while other apps keep the deployment open. */
    boolean ownStepDone() {
        return explanation().deployment().filter(AppDeployment::reachedGoal).isPresent()
                && tasks().size() == instances();
    }
}
