package io.moorage.master.mesos.operator;

import io.moorage.api.CommandInfo;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.Role;
import io.moorage.endpoints.ClassicJson;
import io.moorage.endpoints.TaskDescription;
import io.moorage.engine.change.MadeOffer;
import io.moorage.master.history.RecordedTask;
import io.moorage.wire.scheduler.FrameworkMessages;
import java.io.IOException;
import java.util.List;

/** Frameworks and their tasks as Mesos' older endpoints tell of them. */
final class FrameworkPages {
    private final ClassicJson out;

    FrameworkPages(ClassicJson out) {
        this.out = out;
    }

    /** In short, without its braces. */
    void summary(Cluster.Framework framework) throws IOException {
        var info = framework.decided().info();
        out.text("id", framework.id())
                .text("name", info.name())
                .resources("used_resources", framework.used())
                .resources("offered_resources", framework.offered())
                .texts(
                        "capabilities",
                        info.capabilities().stream().sorted().map(Enum::name).toList())
                .text("hostname", info.hostname())
                .text("webui_url", info.webuiUrl())
                .flag("active", framework.connected())
                .flag("connected", framework.connected())
                .flag("recovered", framework.recovered());
    }

    void whole(Cluster.Framework framework) throws IOException {
        var info = framework.decided().info();
        out.object(() -> {
            summary(framework);
            out.text("user", info.user())
                    .decimal("failover_timeout", info.failoverTimeout().toMillis() / 1000.0)
                    .flag("checkpoint", info.profile().checkpoint())
                    .time("registered_time", framework.past().registered())
                    .time("unregistered_time", framework.decided().tornDownAt())
                    .text("principal", info.principal())
                    .resources("resources", framework.used().plus(framework.offered()));
            if (!framework.past().reregistered().equals(framework.past().registered())) {
                out.time("reregistered_time", framework.past().reregistered());
            }
            roles(info.roles(), info.capabilities().contains(FrameworkCapability.MULTI_ROLE));
            out.list("tasks", framework.present(), this::task)
                    .list("unreachable_tasks", framework.unreachable(), this::task)
                    .list("completed_tasks", framework.completed(), this::task)
                    .list("offers", framework.offers(), this::offer)
                    .list("executors", framework.executors(), this::executor)
                    .message("offer_constraints", FrameworkMessages.constraints(info))
                    .labels(info.profile().labels());
        });
    }

    private void roles(List<Role> roles, boolean several) throws IOException {
        if (several) {
            out.texts("roles", roles.stream().map(Role::value).toList());
        } else {
            out.text("role", roles.get(0).value());
        }
    }

    void task(RecordedTask task) throws IOException {
        out.object(() -> {
            out.text("id", task.key().taskId().value())
                    .text("name", task.name())
                    .text("framework_id", task.key().frameworkId().value())
                    .text(
                            "executor_id",
                            task.info()
                                    .executor()
                                    .map(executor -> executor.executorId().value())
                                    .orElse(""))
                    .text("slave_id", task.agentId().value())
                    .text("state", task.state().name())
                    .resources("resources", task.info().resources())
                    .text("role", task.role().value())
                    .list("statuses", task.statuses(), status -> TaskDescription.status(out, status));
            TaskDescription.describe(out, task.info());
        });
    }

    private void offer(MadeOffer offer) throws IOException {
        out.object(() -> out.text("id", offer.id().value())
                .text("framework_id", offer.frameworkId().value())
                .object("allocation_info", () -> out.text("role", offer.role().value()))
                .text("slave_id", offer.agentId().value())
                .resources("resources", offer.resources()));
    }

    private void executor(Cluster.PlacedExecutor placed) throws IOException {
        var executor = placed.executor();
        out.object(() -> out.text("executor_id", executor.info().executorId().value())
                .text("name", executor.info().name())
                .text("framework_id", executor.frameworkId().value())
                .object("command", () -> command(executor.info().command()))
                .resources("resources", executor.info().resources())
                .text("role", executor.role().value())
                .text("type", executor.info().type().name())
                .text("slave_id", placed.agentId().value())
                .labels(executor.info().labels()));
    }

    /** Omits the environment and the URIs, which may contain credentials. */
    private void command(CommandInfo command) throws IOException {
        if (!command.value().isEmpty()) {
            out.flag("shell", command.shell()).text("value", command.value());
        }
        out.texts("argv", command.arguments()).texts("uris", List.of());
    }
}
