package io.moorage.agent.daemon.http;

import io.moorage.agent.engine.AgentImage;
import io.moorage.api.Resources;
import io.moorage.endpoints.AgentMessages;
import io.moorage.endpoints.BuildInfo;
import io.moorage.endpoints.ClassicJson;
import io.moorage.endpoints.Page;
import io.moorage.endpoints.TaskDescription;
import io.moorage.link.LaunchTerms;
import io.moorage.wire.OfferMessages;
import io.moorage.wire.ResourceMessages;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the older endpoints of Mesos' agents show. */
final class ClassicPages {
    private final ThisAgent agent;
    private final Containers containers;
    private final Access access;

    ClassicPages(ThisAgent agent, Containers containers, Access access) {
        this.agent = agent;
        this.containers = containers;
        this.access = access;
    }

    void version(ClassicJson out, Page page) throws IOException {
        out.object(() -> BuildInfo.CURRENT.write(out));
    }

    void flags(ClassicJson out, Page page) throws IOException {
        out.object(() -> flags(out));
    }

    private void flags(ClassicJson out) throws IOException {
        out.object("flags", () -> {
            for (var flag : agent.settings().entrySet()) {
                out.text(flag.getKey(), flag.getValue());
            }
        });
    }

    void metrics(ClassicJson out, Page page) throws IOException {
        out.object(() -> {
            for (var metric : Metrics.of(agent).entrySet()) {
                out.decimal(metric.getKey(), metric.getValue());
            }
        });
    }

    void state(ClassicJson out, Page page) throws IOException {
        var image = agent.image().get();
        var info = agent.info();
        var total = access.visible(info.resources().withConverted(image.converted()));
        out.object(() -> {
            BuildInfo.CURRENT.write(out);
            out.time("start_time", agent.started())
                    .text("id", ThisAgent.id(image))
                    .text("pid", agent.pid())
                    .text("hostname", info.hostname())
                    .texts("capabilities", AgentMessages.CAPABILITIES);
            if (info.domain().isPresent()) {
                out.message("domain", OfferMessages.domain(info.domain().get()));
            }
            if (image.drain().isPresent()) {
                out.message("drain_config", AgentMessages.drain(image.drain().get()))
                        .whole(
                                "estimated_drain_start_time_seconds",
                                agent.drainStarted().get().getEpochSecond());
            }
            resources(out, total, access.visible(image.used()));
            out.list("resource_providers", List.of(), nothing -> {})
                    .values("attributes", info.attributes())
                    .text("master_hostname", agent.master());
            var logs = agent.settings().get("log_dir");
            if (logs != null) {
                out.text("log_dir", logs);
            }
            if (access.seesFlags()) {
                flags(out);
            }
            frameworks(out, image, page);
        });
    }

    private static void resources(ClassicJson out, Resources total, Resources used) throws IOException {
        out.resources("resources", total)
                .object("reserved_resources", () -> byRole(out, total))
                .resources("unreserved_resources", total.unreserved())
                .object("reserved_resources_full", () -> {
                    for (var role : AgentMessages.reserved(total).entrySet()) {
                        out.list(
                                role.getKey().value(),
                                ResourceMessages.shown(role.getValue(), Optional.empty()),
                                out::message);
                    }
                })
                .list(
                        "unreserved_resources_full",
                        ResourceMessages.shown(total.unreserved(), Optional.empty()),
                        out::message)
                .object("reserved_resources_allocated", () -> byRole(out, used))
                .resources("unreserved_resources_allocated", used.unreserved());
    }

    private static void byRole(ClassicJson out, Resources some) throws IOException {
        for (var role : AgentMessages.reserved(some).entrySet()) {
            out.resources(role.getKey().value(), role.getValue());
        }
    }

    /** A framework is over here once none of its tasks is left. */
    private void frameworks(ClassicJson out, AgentImage image, Page page) throws IOException {
        var all = ExecutorView.all(agent, image);
        var running = ExecutorView.byFramework(page.of(ExecutorView.select(all, false)));
        var over = ExecutorView.byFramework(ExecutorView.select(all, true));
        var gone = new TreeMap<>(over);
        gone.keySet()
                .removeAll(ExecutorView.byFramework(ExecutorView.select(all, false))
                        .keySet());
        out.list(
                        "frameworks",
                        running.entrySet(),
                        framework -> framework(
                                out,
                                framework.getKey(),
                                framework.getValue(),
                                over.getOrDefault(framework.getKey(), List.of())))
                .list(
                        "completed_frameworks",
                        gone.entrySet(),
                        framework -> framework(out, framework.getKey(), List.of(), framework.getValue()));
    }

    private void framework(ClassicJson out, String id, List<ExecutorView> running, List<ExecutorView> over)
            throws IOException {
        out.object(() -> {
            FrameworkView.of(id, running.isEmpty() ? over : running).write(out);
            out.list("executors", running, executor -> executor(out, executor))
                    .list("completed_executors", over, executor -> executor(out, executor));
        });
    }

    private void executor(ClassicJson out, ExecutorView executor) throws IOException {
        out.object(() -> {
            out.text("id", executor.id())
                    .text("name", executor.name())
                    .text("source", executor.source())
                    .text("container", executor.containerId())
                    .text("directory", executor.directory())
                    .resources("resources", executor.resources());
            role(out, executor.terms());
            if (executor.info().isPresent()) {
                out.text("type", executor.info().get().type().name());
            }
            out.labels(executor.labels())
                    .list("tasks", executor.tasks(), one -> task(out, one))
                    .list("queued_tasks", List.of(), nothing -> {})
                    .list("completed_tasks", executor.completedTasks(), one -> task(out, one));
        });
    }

    private void task(ClassicJson out, TaskView task) throws IOException {
        out.object(() -> {
            out.text("id", task.id())
                    .text("name", task.name())
                    .text("framework_id", task.frameworkId())
                    .text("executor_id", task.held().executorKey().isPresent() ? task.executorId() : "")
                    .text("slave_id", ThisAgent.id(agent.image().get()))
                    .text("state", task.held().state().name())
                    .resources("resources", task.resources());
            role(out, task.held().terms());
            out.list("statuses", task.statuses(), status -> TaskDescription.status(out, status));
            if (task.held().task().isPresent()) {
                TaskDescription.describe(out, task.held().task().get());
            }
        });
    }

    private static void role(ClassicJson out, LaunchTerms terms) throws IOException {
        if (terms.role().isPresent()) {
            out.text("role", terms.role().get().value());
        }
    }

    void statistics(ClassicJson out, Page page) throws IOException {
        var statistics = containers.statistics();
        out.list(
                page.of(containers.running()),
                executor -> out.object(() -> out.text("executor_id", executor.id())
                        .text("executor_name", executor.name())
                        .text("framework_id", executor.frameworkId().value())
                        .text("source", executor.source())
                        .object("statistics", () -> numbers(out, statistics.apply(executor)))));
    }

    void containers(ClassicJson out, Page page) throws IOException {
        var statistics = containers.statistics();
        out.list(
                page.of(containers.running()),
                executor -> out.object(() -> out.text("container_id", executor.containerId())
                        .text("executor_id", executor.id())
                        .text("executor_name", executor.name())
                        .text("framework_id", executor.frameworkId().value())
                        .text("source", executor.source())
                        .object("statistics", () -> numbers(out, statistics.apply(executor)))
                        .message("status", Containers.status(executor))));
    }

    private static void numbers(ClassicJson out, Map<String, Number> numbers) throws IOException {
        for (var number : numbers.entrySet()) {
            if (number.getValue() instanceof Double decimal) {
                out.decimal(number.getKey(), decimal);
            } else {
                out.whole(number.getKey(), number.getValue().longValue());
            }
        }
    }
}
