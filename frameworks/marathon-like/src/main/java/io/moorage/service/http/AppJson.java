package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppWriter;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Apps as Marathon answered them. No field of ours is among them unless it was asked for: clients in use fail on unknown ones.
 */
public final class AppJson {
    static final String EXPLAIN = "moorage.explain";

    private final ServiceEngine engine;
    private final Instant now;

    AppJson(ServiceEngine engine, Instant now) {
        this.engine = engine;
        this.now = now;
    }

    /** @param single whether it is asked for alone; then tasks and the last failure come with it */
    ObjectNode info(App app, Call call, boolean single) {
        return info(app, name -> embeds(call, name), single);
    }

    ObjectNode info(App app, Predicate<String> embedded, boolean single) {
        var json = definition(app);
        var instances = engine.state().instances(app.id());
        counts(json, instances);
        if (app.definition().everyAgent()
                || engine.desired(app) < app.definition().instances()) {
            json.put("tasksDesired", engine.desired(app));
        }
        deployments(json, app);
        if (embedded.test("taskStats")) {
            TaskStatsJson.write(json.putObject("taskStats"), app, instances, now);
        }
        boolean failures = embedded.test("failures");
        if (single || failures || embedded.test("tasks")) {
            var tasks = json.putArray("tasks");
            instances.forEach(instance -> tasks.add(TaskJson.task(instance, app)));
        }
        if (single || failures || embedded.test("lastTaskFailure")) {
            engine.state().history(app.id()).exits().stream()
                    .findFirst()
                    .ifPresent(exit -> json.set("lastTaskFailure", failure(app, exit)));
        }
        if (embedded.test("readiness")) {
            DeploymentJson.readiness(json, engine, app.id());
        }
        if (embedded.test(EXPLAIN)) {
            json.set(
                    EXPLAIN,
                    ExplainJson.write(
                            engine.explain(app, now),
                            engine.state().quarantine().errors()));
            ProgressJson.explain(json.withObjectProperty(EXPLAIN), engine, app, now);
        }
        return json;
    }

    /** An earlier version has no status: its ID may belong to another tenant by now. */
    ObjectNode inGroup(App app, Call call) {
        return engine.state().app(app.id()).equals(Optional.of(app)) ? info(app, call, false) : definition(app);
    }

    /** The answer to a creation: nothing has been started yet. */
    ObjectNode fresh(App app) {
        var json = definition(app);
        counts(json, List.of());
        deployments(json, app);
        json.putArray("tasks");
        return json;
    }

    /** Returns the definition of an app or pod with its version. */
    public static ObjectNode definition(App app) {
        var json = AppWriter.write(app.definition());

        if (app.definition().isPod()) {
            return json.put("version", Timestamps.print(app.version()));
        }
        var ports = json.putArray("ports");
        app.definition().networking().servicePorts().forEach(ports::add);
        json.put("version", Timestamps.print(app.version()));
        json.putObject("versionInfo")
                .put("lastScalingAt", Timestamps.print(app.lastScalingAt()))
                .put("lastConfigChangeAt", Timestamps.print(app.configVersion()));
        return json;
    }

    private static void counts(ObjectNode json, List<Instance> instances) {
        TaskStatsJson.counts(instances, (state, count) -> json.put("tasks" + state, count));
    }

    private void deployments(ObjectNode json, App app) {
        var deployments = json.putArray("deployments");
        engine.state()
                .deploymentsOf(app.id())
                .forEach(d -> deployments.addObject().put("id", d.id()));
    }

    private static ObjectNode failure(App app, Exit exit) {
        return JsonText.object()
                .put("appId", app.id().value())
                .put("host", exit.host())
                .put("message", exit.message())
                .put("state", exit.state().name())
                .put("taskId", exit.taskId().value())
                .put("timestamp", Timestamps.print(exit.at()))
                .put("version", Timestamps.print(exit.version()))
                .put("slaveId", exit.agentId().value());
    }

    static boolean embeds(Call call, String name) {
        return call.parameters("embed").stream()
                .map(value -> value.replaceFirst("^(apps|app|group\\.apps)\\.", ""))
                .anyMatch(name::equals);
    }
}
