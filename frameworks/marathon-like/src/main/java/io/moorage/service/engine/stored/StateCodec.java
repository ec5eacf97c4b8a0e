package io.moorage.service.engine.stored;

import static io.moorage.workload.state.StoredJson.begin;
import static io.moorage.workload.state.StoredJson.optionalTime;
import static io.moorage.workload.state.StoredJson.text;
import static io.moorage.workload.state.StoredJson.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.ExitStatus;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.framework.model.ExitStatusJson;
import io.moorage.service.engine.stored.Deployment.Action;
import io.moorage.service.engine.stored.Instance.Condition;
import io.moorage.service.engine.stored.Instance.Place;
import io.moorage.service.format.StoredForm;
import io.moorage.service.model.AppId;
import io.moorage.service.model.GroupPath;
import io.moorage.workload.launch.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes and reads the stored records: JSON, each with its version in {@code v}. What cannot be read is thrown as it is. */
public final class StateCodec {
    public static final int VERSION = 1;

    private StateCodec() {}

    public static ObjectNode write(App app) {
        var json = begin(VERSION);
        json.set("definition", StoredForm.write(app.definition()));
        time(json, "version", app.version());
        time(json, "configVersion", app.configVersion());
        time(json, "lastScalingAt", app.lastScalingAt());
        app.sameConfigs().forEach(at -> json.withArrayProperty("sameConfigs").add(at.toEpochMilli()));
        if (app.pathsNeedOptIn()) {
            json.put("pathsNeedOptIn", true);
        }
        new TreeMap<>(app.routePositions())
                .forEach((route, position) ->
                        json.withObjectProperty("routePositions").put(route, position));
        if (!app.createdAt().equals(Instant.EPOCH)) {
            json.put("createdAt", app.createdAt().toEpochMilli());
        }
        return json;
    }

    public static App readApp(JsonNode json) {
        return new App(
                StoredForm.read(json.get("definition")),
                time(json, "version"),
                time(json, "configVersion"),
                time(json, "lastScalingAt"),
                json.path("sameConfigs")
                        .valueStream()
                        .map(at -> Instant.ofEpochMilli(at.longValue()))
                        .toList(),
                Instant.ofEpochMilli(json.path("createdAt").longValue()),
                json.path("pathsNeedOptIn").booleanValue(),
                json.path("routePositions")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, route -> route.getValue().intValue())));
    }

    public static ObjectNode write(Instance instance) {
        var json = begin(VERSION);
        json.put("taskId", instance.taskId().value());
        json.put("appId", instance.appId().value());
        time(json, "version", instance.version());
        time(json, "configVersion", instance.configVersion());
        json.put("agentId", instance.place().agentId().value());
        json.put("host", instance.place().host());
        json.put("ip", instance.place().ip());
        var ports = json.putArray("ports");
        instance.place().ports().forEach(ports::add);
        var attributes = json.putObject("attributes");
        instance.place().attributes().forEach(attributes::put);
        json.put("checked", instance.checked());
        time(json, "stagedAt", instance.stagedAt());
        instance.startedAt().ifPresent(at -> time(json, "startedAt", at));
        json.put("condition", instance.condition().name());
        instance.healthy().ifPresent(healthy -> json.put("healthy", healthy));
        instance.unreachableSince().ifPresent(at -> time(json, "unreachableSince", at));
        instance.serving().write(json);
        instance.details().write(json);
        return json;
    }

    public static Instance readInstance(JsonNode json) {
        var ports = new ArrayList<Integer>();
        json.get("ports").forEach(port -> ports.add(port.intValue()));
        var attributes = new TreeMap<String, String>();
        json.get("attributes")
                .properties()
                .forEach(e -> attributes.put(e.getKey(), e.getValue().textValue()));
        return new Instance(
                new TaskId(text(json, "taskId")),
                new AppId(text(json, "appId")),
                time(json, "version"),
                time(json, "configVersion"),
                new Place(new AgentId(text(json, "agentId")), text(json, "host"), text(json, "ip"), ports, attributes),
                json.get("checked").booleanValue(),
                time(json, "stagedAt"),
                optionalTime(json, "startedAt"),
                Condition.valueOf(text(json, "condition")),
                json.has("healthy") ? Optional.of(json.get("healthy").booleanValue()) : Optional.empty(),
                optionalTime(json, "unreachableSince"),
                InstanceDetails.read(json),
                Serving.read(json));
    }

    public static ObjectNode write(Deployment deployment) {
        var json = begin(VERSION);
        json.put("id", deployment.id());
        time(json, "version", deployment.version());
        var steps = json.putArray("steps");
        for (var step : deployment.steps()) {
            var written = steps.addObject()
                    .put("app", step.appId().value())
                    .put("action", step.action().name())
                    .put("pod", step.pod())
                    .put("stage", step.stage())
                    .put("canary", step.canary());
            step.from().ifPresent(at -> time(written, "from", at));
            if (step.comparison() != Deployment.Comparison.NONE) {
                written.put("comparison", step.comparison().name());
            }
        }
        deployment.failure().ifPresent(failure -> json.put("failure", failure));
        return json.put("stage", deployment.stage())
                .put("paused", deployment.paused())
                .put("rollback", deployment.rollback());
    }

    public static Deployment readDeployment(JsonNode json) {
        var steps = json.get("steps")
                .valueStream()
                .map(step -> new Deployment.Step(
                        new AppId(text(step, "app")),
                        Action.valueOf(text(step, "action")),
                        step.path("pod").booleanValue(),
                        step.path("stage").intValue(),
                        optionalTime(step, "from"),
                        step.path("canary").booleanValue(),
                        Deployment.Comparison.valueOf(step.path("comparison").asText("NONE"))))
                .toList();
        return new Deployment(
                text(json, "id"),
                time(json, "version"),
                steps,
                json.path("stage").intValue(),
                json.path("paused").booleanValue(),
                json.optional("failure").map(JsonNode::asText),
                json.path("rollback").booleanValue());
    }

    public static ObjectNode write(Group group) {
        var json = begin(VERSION).put("path", group.path().value()).put("enforceRole", group.enforceRole());
        group.dependencies().forEach(json.putArray("dependencies")::add);
        group.owner().ifPresent(role -> json.put("owner", role.value()));
        time(json, "version", group.version());
        return json;
    }

    public static Group readGroup(JsonNode json) {
        return new Group(
                new GroupPath(text(json, "path")),
                json.get("dependencies").valueStream().map(JsonNode::asText).toList(),
                json.get("enforceRole").booleanValue(),
                json.optional("owner").map(role -> new Role(role.asText())),
                time(json, "version"));
    }

    public static ObjectNode write(AppHistory history) {
        var json = begin(VERSION);
        history.delay().ifPresent(delay -> {
            var at = json.putObject("delay");
            time(at, "configVersion", delay.configVersion());
            at.put("millis", delay.backoff().delay().toMillis());
            time(at, "notBefore", delay.notBefore());
            at.put("failures", delay.backoff().failures());
        });
        var exits = json.putArray("exits");
        history.exits().forEach(exit -> writeExit(exits.addObject(), exit));
        for (var outcome : history.outcomes()) {
            var written = json.withArrayProperty("outcomes").addObject();
            time(written, "version", outcome.version());
            outcome.failure().ifPresent(failure -> written.put("failure", failure));
            if (outcome.brief()) {
                written.put("brief", true);
            }
        }
        history.finished()
                .ifPresent(finished ->
                        time(json.putObject("finished").put("count", finished.count()), "version", finished.version()));
        history.digests().write(json);
        history.provenCanaries().ifPresent(version -> time(json, "provenCanaries", version));
        history.asleep().ifPresent(asleep -> {
            var written = json.putObject("asleep").put("proven", asleep.proven());
            if (asleep.worked()) {
                written.put("worked", true);
            }
            time(written, "version", asleep.version());
            time(written, "since", asleep.since());
        });
        return json;
    }

    private static void writeExit(ObjectNode json, Exit exit) {
        json.put("taskId", exit.taskId().value());
        time(json, "version", exit.version());
        json.put("agentId", exit.agentId().value());
        json.put("host", exit.host());
        json.put("state", exit.state().name());
        json.put("message", exit.message());
        time(json, "at", exit.at());
        if (exit.disrupted()) {
            json.put("disrupted", true);
        }
        exit.exit().ifPresent(status -> ExitStatusJson.NESTED.write(json.putObject("exit"), status));
    }

    public static AppHistory readHistory(JsonNode json) {
        var delay = Optional.ofNullable(json.get("delay"))
                .map(at -> new LaunchDelay(
                        time(at, "configVersion"),
                        new Backoff(
                                Duration.ofMillis(at.get("millis").longValue()),
                                time(at, "notBefore"),
                                at.get("failures").intValue())));
        List<Exit> exits = new ArrayList<>();
        json.get("exits").forEach(exit -> exits.add(readExit(exit)));
        var outcomes = json.path("outcomes")
                .valueStream()
                .map(outcome -> new AppHistory.Outcome(
                        time(outcome, "version"),
                        outcome.optional("failure").map(JsonNode::asText),
                        outcome.path("brief").booleanValue()))
                .toList();
        var finished = json.optional("finished")
                .map(at -> new AppHistory.Finished(
                        time(at, "version"), at.path("count").intValue()));
        var asleep = json.optional("asleep")
                .map(at -> new AppHistory.Asleep(
                        time(at, "version"),
                        time(at, "since"),
                        at.path("proven").booleanValue(),
                        at.path("worked").booleanValue()));
        return new AppHistory(
                delay,
                exits,
                outcomes,
                finished,
                asleep,
                optionalTime(json, "provenCanaries"),
                ImageDigests.read(json));
    }

    private static Exit readExit(JsonNode json) {
        return new Exit(
                new TaskId(text(json, "taskId")),
                time(json, "version"),
                new AgentId(text(json, "agentId")),
                text(json, "host"),
                TaskState.valueOf(text(json, "state")),
                json.optional("exit")
                        .map(exit -> ExitStatusJson.NESTED.read(exit).orElseGet(ExitStatus.Unknown::new)),
                text(json, "message"),
                time(json, "at"),
                json.path("disrupted").booleanValue());
    }
}
