package io.moorage.master.exec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.Signals;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ExecFrame;
import io.moorage.link.ToAgent;
import io.moorage.master.agents.AgentLinks;
import io.moorage.master.identity.ActiveRules;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.ExecPolicy;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.JsonBody;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.AgentLinkApi;
import io.moorage.protocol.api.TaskApi;
import io.moorage.protocol.json.RecordReader;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** The routes of signals, exec sessions and forwarded ports. A session starts with an audited POST that yields a WebSocket ticket. */
public final class ExecRoutes implements Feature {

    private final MasterContext master;
    private final AgentLinks agents;
    private final ExecRelays relays;
    private final TaskCommands commands;

    public ExecRoutes(MasterContext master, AgentLinks agents) {
        this.master = master;
        this.agents = agents;
        relays = new ExecRelays(master.vertx());
        commands = new TaskCommands(master, agents, relays);
    }

    public TaskCommands commands() {
        return commands;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(
                TaskApi.OPEN_EXEC,
                context -> JsonBody.read(context, TaskApi.OPEN_EXEC.request(), body -> open(context, body)));
        routes.handle(
                TaskApi.OPEN_PORT,
                call -> withTask(
                        call.context(), target -> forward(target, call.body().port())));
        routes.command(
                TaskApi.SIGNAL,
                (call, ticket) -> new Command.SignalTask(
                        ticket, task(call.context()), Signals.parse(call.body().signal())));
        routes.handle(AgentLinkApi.AUTHORIZE_CONTAINER_CALL, call -> authorizeForAgent(call.context(), call.body()));
        routes.add(TaskApi.ATTACH_EXEC, context -> {
            if (!relays.redeem(context.request())) {
                Answers.refuse(context, 403, "The exec ticket is unknown, expired or already used.");
            }
        });
    }

    private void open(RoutingContext context, ObjectNode json) {
        var audited = json.deepCopy();
        if (audited.remove("env") instanceof ObjectNode variables) {
            variables.fieldNames().forEachRemaining(audited.putArray("env")::add); // The values may be secrets.
        }
        AuditLog.asked(context, audited);
        if (json.get("tty") instanceof ObjectNode tty) {
            tty.retain("rows", "columns"); // Clients may send more, such as a size in pixels.
        }
        // Read here and not by Routes, so that the audit log also has the command of an invalid request.
        var given = RecordReader.REQUEST.read(json, TaskApi.ExecRequest.class);
        var request = new ExecRequest(
                given.command(),
                new TreeMap<>(given.env().orElse(Map.of())),
                given.tty().map(tty -> new TerminalSize(tty.rows(), tty.columns())));
        withTask(
                context,
                target -> reserve(
                        target,
                        ticket -> new ToAgent.OpenExec(ticket, target.task().key(), request),
                        TaskApi.ExecTicket::new));
    }

    private void forward(Target target, String wanted) {
        var task = target.task();
        var port = TaskPort.find(task.info(), wanted);
        if (port.isEmpty()) {
            var ports = TaskPort.all(task.info()).stream()
                    .map(one -> Integer.toString(one.port()))
                    .toList();
            Answers.refuse(
                    target.context(),
                    403,
                    "Port '%.60s' was not allocated to task '%s'. Its ports: %.200s."
                            .formatted(
                                    wanted,
                                    task.key().taskId().value(),
                                    ports.isEmpty() ? "none" : String.join(", ", ports)));
            return;
        }
        reserve(
                target,
                ticket -> new ToAgent.OpenPort(
                        ticket, task.key(), port.get().port(), port.get().hostPort()),
                path -> new TaskApi.PortTicket(path, port.get().port()));
    }

    /** A running task that the caller may enter. */
    private record Target(
            RoutingContext context, LiveAgent agent, LiveTask task, ActiveRules.Version authorizedUnder) {}

    /** Calls the action, or rejects the request. */
    private void withTask(RoutingContext context, Consumer<Target> action) {
        var key = task(context);
        var rules = master.authority().rules().current();
        var published = master.loop().published();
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
                context,
                key,
                Optional.of(task.get().role()),
                ExecPolicy.user(task.get().info()))) {
            action.accept(new Target(context, agent.orElseThrow(), task.get(), rules));
        }
    }

    private static TaskKey task(RoutingContext context) {
        return new TaskKey(new FrameworkId(context.pathParam("frameworkId")), new TaskId(context.pathParam("taskId")));
    }

    private void reserve(Target target, Function<String, ToAgent> invitation, Function<String, Record> response) {
        var context = target.context();
        var agentId = target.agent().id();
        var checked = new AtomicLong(target.authorizedUnder().stored().version());
        relays.open(
                        Caller.of(context),
                        ticket -> agents.sendIfConnected(agentId, invitation.apply(ticket)),
                        () -> master.loop().published().leads()
                                && master.gate().stillValid(context)
                                && stillAuthorized(context, target.task(), checked))
                .ifPresentOrElse(
                        ticket -> Answers.json(context, 201, response.apply(ExecFrame.PATH + "?ticket=" + ticket)),
                        () -> Answers.later(
                                context, "Too many exec sessions (limit %d).".formatted(ExecRelays.SESSIONS_MAX)));
    }

    /** Authorizes a session again, once for each new version of the rules. */
    private boolean stillAuthorized(RoutingContext context, LiveTask task, AtomicLong checked) {
        long version = master.authority().rules().current().stored().version();
        if (version != checked.get()
                && denial(Caller.of(context), task.key(), Optional.of(task.role()), ExecPolicy.user(task.info()))
                        .isEmpty()) {
            checked.set(version);
        }
        return version == checked.get();
    }

    /** An agent asks with the credentials of a client of its own API. */
    private void authorizeForAgent(RoutingContext context, AgentLinkApi.ContainerCall call) {
        if (!master.loop().published().leads()) {
            Answers.later(context, "This master is not the leader.");
        } else if (authorize(
                context,
                new TaskKey(new FrameworkId(call.frameworkId()), new TaskId(call.taskId())),
                call.role().map(Role::new),
                call.user().orElse(""))) {
            if (call.running().orElse(false)) {
                AuditLog.omit(context);
            }
            Answers.json(context, 200, new Empty());
        }
    }

    private boolean authorize(RoutingContext context, TaskKey task, Optional<Role> role, String user) {
        var caller = Caller.of(context);
        var denial = denial(caller, task, role, user);
        denial.ifPresent(cause -> Answers.refuse(
                context,
                403,
                "'%s' is not authorized to run commands in this task: %s."
                        .formatted(caller.principal().orElse("anonymous"), cause)));
        return denial.isEmpty();
    }

    private Optional<String> denial(Caller caller, TaskKey task, Optional<Role> role, String user) {
        return master.loop()
                .published()
                .state()
                .decided()
                .framework(task.frameworkId())
                .map(framework -> master.visible()
                        .authority()
                        .execDenial(
                                caller,
                                new ExecPolicy.Container(framework.info(), framework.plugin(), role, user),
                                task))
                .orElse(Optional.of("its framework is unknown"));
    }
}
