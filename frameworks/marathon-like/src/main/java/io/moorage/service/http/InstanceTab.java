package io.moorage.service.http;

import io.moorage.api.GroupMemberKind;
import io.moorage.api.TaskId;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.EntryPort;
import io.moorage.service.model.HealthCheckDefinition;
import io.moorage.service.model.PodDefinition;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import io.moorage.workload.page.TaskOutput;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The instances of an app or pod in the console. */
record InstanceTab(ServiceEngine engine, App app) {
    /** The console polls each log separately. */
    private static final int COMBINED_LOGS_MAX = 6;

    private static final List<String> STATUSES =
            List.of("unreachable", "unhealthy", "staging", "starting", "killing", "running", "healthy");

    /** Adds the tab. It starts with the output of a current crash, or else of the oldest instance, or else of the last exit. */
    void addTo(Page page, Optional<TaskOutput> crash, Optional<TaskOutput> lastExit) {
        var instances = engine.state().instances(app.id()).stream()
                .sorted(Comparator.comparing(Instance::stagedAt).thenComparing(Instance::id))
                .toList();
        var oldest =
                instances.stream().limit(COMBINED_LOGS_MAX).map(this::mainTask).toList();
        page.tab("instances", "Instances")
                .table(table(instances))
                .output(crash.or(() -> oldest.stream().findFirst()).or(() -> lastExit))
                .combinedOutput(oldest, instances.size());
    }

    static String statusOf(Instance instance) {
        if (instance.unreachable()) {
            return "unreachable";
        }
        if (instance.stopping()) {
            return "killing";
        }
        if (!instance.running()) {
            return "staging";
        }
        if (instance.works()) {
            return instance.checked() ? "healthy" : "running";
        }
        return instance.failsChecks() ? "unhealthy" : "starting";
    }

    private PageTable<Instance> table(List<Instance> instances) {
        boolean pod = app.definition().isPod();
        var table = new PageTable<Instance>("Instances", () -> instances, Instance::id)
                .column(
                        "Instance",
                        one -> pod
                                ? Content.of(one.id().replaceFirst("instance-([^.]{8})[^.]*$", "$1"))
                                : new Content().task("", mainTask(one)),
                        Instance::id)
                .status(InstanceTab::statusOf, STATUSES);
        if (pod) {
            table.column("Containers", this::containers);
        }
        return table.column(
                        "Version",
                        one -> app.matches(one) ? Content.of("current") : new Content().status("old"),
                        Instance::version)
                .column(
                        "Agent",
                        one -> new Content().agent(one.place().host(), one.agentId()),
                        one -> one.place().host())
                .column("Address", this::addresses)
                .column("Launched", one -> new Content().time(one.stagedAt()), Instance::stagedAt)
                .column(
                        "Actions",
                        one -> (pod ? new Content() : new Content().logs(mainTask(one)))
                                .kill(mainTask(one).taskId()))
                .search(one -> "%s %s %s %s %s"
                        .formatted(
                                one.taskIds().stream().map(TaskId::value).toList(),
                                one.place().host(),
                                one.place().ip(),
                                one.place().ports(),
                                app.matches(one) ? "current" : "old"))
                .whenEmpty("No instances are running.");
    }

    private TaskOutput mainTask(Instance instance) {
        var main = members(instance)
                .filter(container -> container.kind() == GroupMemberKind.MAIN)
                .flatMap(container -> taskOf(instance, container).stream())
                .findFirst();
        return new TaskOutput(main.orElseGet(() -> instance.taskIds().getFirst()), instance.agentId());
    }

    private Content containers(Instance instance) {
        var cell = new Content();
        members(instance)
                .forEach(container -> taskOf(instance, container).ifPresent(task -> {
                    var output = new TaskOutput(task, instance.agentId());
                    cell.task(container.name(), output)
                            .text(
                                    container.kind() == GroupMemberKind.MAIN
                                            ? ""
                                            : container.kind().name().toLowerCase(Locale.ROOT))
                            .status(instance.state(task).name())
                            .logs(output)
                            .lineBreak();
                }));
        return cell;
    }

    private Stream<PodDefinition.Container> members(Instance instance) {
        return launched(instance).pod().stream().flatMap(pod -> pod.containers().stream());
    }

    private static Optional<TaskId> taskOf(Instance instance, PodDefinition.Container container) {
        var name = instance.id() + "." + container.name();
        return instance.taskIds().stream()
                .filter(task -> (task.value() + ".").startsWith(name + "."))
                .findFirst();
    }

    private Content addresses(Instance instance) {
        var cell = new Content();
        var definition = launched(instance);
        var ip = instance.place().ip();
        var host = ip.contains(":") ? "[" + ip + "]" : ip;
        var ports = EntryPort.declared(definition, instance.place().ports());
        for (int index = 0; instance.running() && index < ports.size(); index++) {
            if (ports.get(index) > 0) {
                var address = (host.isEmpty() ? instance.place().host() : host) + ":" + ports.get(index);
                scheme(definition, index)
                        .map(scheme -> cell.link(address, scheme + "://" + address))
                        .orElseGet(() -> cell.text(address))
                        .lineBreak();
            }
        }
        return cell;
    }

    /** Returns whether a port speaks HTTP or HTTPS, which its checks, its name or its routes can show. */
    private static Optional<String> scheme(AppDefinition definition, int index) {
        if (index >= definition.networking().ports().size()) {
            return Optional.empty();
        }
        var port = definition.networking().ports().get(index);
        var health =
                healthChecks(definition, index).map(check -> check.protocol().name());
        var readiness = definition.lifecycle().rollout().readiness().stream()
                .filter(check -> port.name().equals(Optional.of(check.portName())))
                .map(check -> check.protocol().name());
        var routed = Stream.of("http").filter(any -> port.exposure().proxy().http());
        return Stream.of(health, readiness, port.name().stream(), routed)
                .flatMap(signs -> signs)
                .map(sign -> sign.toLowerCase(Locale.ROOT).replace("mesos_", ""))
                .filter(List.of("http", "https")::contains)
                .findFirst();
    }

    private static Stream<HealthCheckDefinition> healthChecks(AppDefinition definition, int index) {
        if (definition.isPod()) {
            return definition.pod().orElseThrow().containers().stream()
                    .flatMap(one -> healthChecks(one.task(), one.ports().indexOf(index)));
        }
        return definition.healthChecks().stream()
                .filter(check -> check.port().isEmpty() && check.portIndex().orElse(0) == index);
    }

    private AppDefinition launched(Instance instance) {
        return engine.state().launched(instance).orElse(app).definition();
    }
}
