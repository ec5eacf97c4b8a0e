package io.moorage.master.http;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ExecFrame;
import io.moorage.link.ToAgent;
import io.moorage.master.exec.ExecBody;
import io.moorage.master.exec.ExecRelays;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.ExecPolicy;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The routes of exec sessions. A POST is authorized and audited, and yields the ticket for a WebSocket. */
final class ExecRoutes {
    private static final int BODY_BYTES_MAX = 128 * 1024;
    private static final Set<String> AGENT_FIELDS =
            Set.of("call", "containerId", "frameworkId", "taskId", "role", "user", "command");

    private final Vertx vertx;
    private final NativeRoutes.Parts parts;
    private final ExecRelays relays;

    ExecRoutes(Vertx vertx, NativeRoutes.Parts parts) {
        this.vertx = vertx;
        this.parts = parts;
        relays = new ExecRelays(vertx);
    }

    void mount(Router router, String root) {
        router.post(root + "/tasks/:frameworkId/:taskId/exec")
                .handler(context ->
                        JsonBody.read(vertx, context, BODY_BYTES_MAX, ExecBody.FIELDS, body -> open(context, body)));
        router.post(root + "/access/container")
                .handler(context -> JsonBody.read(
                        vertx, context, BODY_BYTES_MAX, AGENT_FIELDS, body -> authorizeForAgent(context, body)));
        router.get(ExecFrame.PATH).handler(context -> {
            if (!relays.redeem(context.request())) {
                Answers.refuse(context, 403, "The exec ticket is unknown, expired or already used.");
            }
        });
    }

    private void open(RoutingContext context, JsonObject body) {
        var audited = body.copy();
        if (audited.remove("env") != null && body.getValue("env") instanceof JsonObject variables) {
            audited.put("env", List.copyOf(variables.fieldNames())); // The values may be secrets.
        }
        AuditLog.asked(context, audited);
        var request = ExecBody.read(body);
        var key =
                new TaskKey(new FrameworkId(context.pathParam("frameworkId")), new TaskId(context.pathParam("taskId")));
        var published = parts.loop().published();
        var state = published.state();
        var agent = state.live()
                .framework(key.frameworkId())
                .map(framework -> framework.tasks().get(key.taskId()))
                .flatMap(id -> state.decided().agent(id))
                .flatMap(admitted -> state.live().agent(admitted));
        var task = agent.map(live -> live.tasks().get(key))
                .filter(live -> !live.latest().terminal());
        if (task.isEmpty() && !published.knowsAllTasks()) {
            Answers.later(context, "The master is starting, or agents are still reconnecting.");
        } else if (task.isEmpty()) {
            Answers.refuse(
                    context,
                    404,
                    "Task '%s' is not running.".formatted(key.taskId().value()));
        } else if (authorize(
                context, key, Optional.of(task.get().role()), user(task.get().info()))) {
            reserve(context, agent.orElseThrow(), key, request);
        }
    }

    private static String user(TaskInfo task) {
        return task.executor()
                .filter(ExecutorInfo::custom)
                .map(ExecutorInfo::command)
                .orElse(task.command())
                .user()
                .orElse("");
    }

    private void reserve(RoutingContext context, LiveAgent agent, TaskKey task, ExecRequest request) {
        var agentId = agent.id();
        if (!agent.info().capabilities().contains("exec")) {
            Answers.refuse(
                    context,
                    409,
                    "Agent '%s' lacks the capability 'exec'. Upgrade the agent.".formatted(agentId.value()));
            return;
        }
        var caller = Caller.of(context);
        relays.open(
                        ticket -> parts.agents().sendIfConnected(agentId, new ToAgent.OpenExec(ticket, task, request)),
                        () -> parts.loop().published().leads() && parts.gate().stillValid(caller))
                .ifPresentOrElse(
                        ticket -> Answers.json(
                                context, 201, new JsonObject().put("path", ExecFrame.PATH + "?ticket=" + ticket)),
                        () -> Answers.later(
                                context, "Too many exec sessions (limit %d).".formatted(ExecRelays.SESSIONS_MAX)));
    }

    /** An agent asks with the credentials of a client of its own API. */
    private void authorizeForAgent(RoutingContext context, JsonObject body) {
        Function<String, Optional<String>> field = name -> Optional.ofNullable(body.getString(name));
        if (!parts.loop().published().leads()) {
            Answers.later(context, "This master is not the leader.");
        } else if (authorize(
                context,
                new TaskKey(
                        new FrameworkId(field.apply("frameworkId").orElse("")),
                        new TaskId(field.apply("taskId").orElse(""))),
                field.apply("role").map(Role::new),
                field.apply("user").orElse(""))) {
            Answers.json(context, 200, new JsonObject());
        }
    }

    private boolean authorize(RoutingContext context, TaskKey task, Optional<Role> role, String user) {
        var caller = Caller.of(context);
        var denial = parts.loop()
                .published()
                .state()
                .decided()
                .framework(task.frameworkId())
                .map(framework -> parts.visible()
                        .authority()
                        .execDenial(
                                caller,
                                new ExecPolicy.Container(framework.info(), framework.plugin(), role, user),
                                task))
                .orElse(Optional.of("its framework is unknown"));
        denial.ifPresent(cause -> Answers.refuse(
                context,
                403,
                "'%s' is not authorized to run commands in this task: %s."
                        .formatted(caller.principal().orElse("anonymous"), cause)));
        return denial.isEmpty();
    }
}
