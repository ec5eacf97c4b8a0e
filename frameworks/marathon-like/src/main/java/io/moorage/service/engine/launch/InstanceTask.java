package io.moorage.service.engine.launch;

import io.moorage.api.CheckInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.DiscoveryInfo;
import io.moorage.api.HealthCheck;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.TerminalSize;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.task.CutOffStop;
import io.moorage.service.engine.rules.IpProtocolRules;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.ContainerState;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.EntryPort;
import io.moorage.service.model.HealthCheckDefinition;
import io.moorage.service.model.HealthCheckDefinition.Protocol;
import io.moorage.service.model.Networking;
import io.moorage.workload.Entropy;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.spec.ContainerSpec;
import io.moorage.workload.spec.TaskBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The parts of a task that only services have: its ID, name, ports, health check and discovery information. */
public final class InstanceTask {

    private static final Duration HEALTH_KILL_DELAY_MAX = Duration.ofMinutes(5);
    private static final Duration START_INTERVAL = Duration.ofMillis(10);

    private InstanceTask() {}

    public static TaskId newId(App app, Entropy entropy) {
        var name = app.definition()
                .pod()
                .map(pod -> pod.containers().getFirst().name())
                .orElse("_app");
        return ContainerState.taskId(app.id().taskPrefix() + ".instance-" + entropy.uuid(), name);
    }

    public static TaskInfo build(App app, Instance instance, AgentOffer offer, List<Integer> hostPorts) {
        var taskId = instance.taskId();
        var definition = app.definition();
        var ports = definition.networking().reachable(EntryPort.declared(definition, hostPorts));
        var task = builder(definition, instance, TaskEnvironment.of(app, taskId.value(), offer.host(), ports))
                .ports(
                        PortAssignment.ranges(PortAssignment.published(hostPorts)),
                        mappings(EntryPort.addTo(definition), hostPorts, index -> true));
        return withStartInterval(
                app,
                configure(task.build(taskId, app.id().taskName(), offer.agentId()), definition, ports, task)
                        .discovery(discovery(app, ports, index -> true))
                        .labels(withStopLabels(definition.labels(), definition, instance))
                        .build());
    }

    static SortedMap<String, String> withStopLabels(
            SortedMap<String, String> labels, AppDefinition definition, Instance instance) {
        if (instance.cutOffStop().delay().isEmpty() && definition.owner().isEmpty()) {
            return labels;
        }
        var all = new TreeMap<>(labels);
        instance.cutOffStop()
                .delay()
                .ifPresent(
                        delay -> all.put(CutOffStop.LABEL, instance.cutOffStop().text()));
        definition.owner().ifPresent(owner -> all.put(SchedulerEvent.StopRequested.LABEL, "true"));
        return all;
    }

    /** Requests may wait for the instance, so its first pass must be noticed at once. A check with a delay keeps it. */
    static TaskInfo withStartInterval(App app, TaskInfo task) {
        if (app.definition().requestScale().isEmpty()) {
            return task;
        }
        return task.toBuilder()
                .check(task.check().map(check -> check.quickStart() ? check.withStartInterval(START_INTERVAL) : check))
                .healthChecks(task.healthChecks().stream()
                        .map(check -> check.quickStart() ? check.withStartInterval(START_INTERVAL) : check)
                        .toList())
                .build();
    }

    /** Starts a task with the instance's own volumes. */
    static TaskBuilder builder(AppDefinition task, Instance instance, Map<String, String> variables) {
        instance.index().ifPresent(index -> variables.put("MOORAGE_INDEX", index.toString()));
        return new TaskBuilder(task.launchSpec().forInstance(instance.index().orElse(0)), variables)
                .workload(instance.appId().value());
    }

    /** Adds the settings that apps and the containers of pods have in common. */
    static TaskInfoBuilder configure(TaskInfo built, AppDefinition definition, List<Integer> ports, TaskBuilder task) {
        var process = definition.options().process();
        // Marathon's tty applies only to the Mesos containerizer.
        boolean tty = process.tty()
                && definition.spec().container().orElse(ContainerSpec.PROCESS).type() == ContainerSpec.Type.MESOS;
        return built.toBuilder()
                .limits(process.limits())
                .terminal(tty ? Optional.of(new TerminalSize(0, 0)) : Optional.empty())
                .check(definition
                        .options()
                        .check()
                        .map(check -> healthCheck(check, definition, ports, task, 0))
                        .map(check -> new CheckInfo(check.probe(), check.delay(), check.interval(), check.timeout()))
                        .or(() -> definition
                                .lifecycle()
                                .rollout()
                                .readiness()
                                .map(check -> check.toCheck(definition.networking(), ports))))
                .healthChecks(definition.healthChecks().stream()
                        .map(check -> healthCheck(check, definition, ports, task, failuresOnAgent(check)))
                        .toList())
                .killGracePeriod(definition.lifecycle().killGracePeriodSeconds().map(Duration::ofSeconds));
    }

    static List<ContainerInfo.PortMapping> mappings(Networking networking, List<Integer> hostPorts, IntPredicate own) {
        var mappings = new ArrayList<ContainerInfo.PortMapping>();
        for (int i = 0; i < hostPorts.size(); i++) {
            var port = networking.ports().get(i);
            int hostPort = hostPorts.get(i);
            if (hostPort != Networking.UNPUBLISHED && own.test(i)) {
                for (var protocol : port.protocol().split(",", -1)) {
                    mappings.add(new ContainerInfo.PortMapping(hostPort, port.inside(hostPort), protocol));
                }
            }
        }
        return mappings;
    }

    /** Named ports are looked up by their names; others are found by the task's resources. */
    static Optional<DiscoveryInfo> discovery(App app, List<Integer> hostPorts, IntPredicate own) {
        var ports = app.definition().networking().ports();
        if (ports.stream().allMatch(port -> port.name().isEmpty())) {
            return Optional.empty();
        }
        var found = new ArrayList<DiscoveryInfo.Port>();
        for (int i : IntStream.range(0, hostPorts.size()).filter(own).toArray()) {
            var port = ports.get(i);
            for (var protocol : port.protocol().split(",", -1)) {
                found.add(new DiscoveryInfo.Port(
                        hostPorts.get(i), port.name(), Optional.of(protocol), Optional.empty(), port.labels()));
            }
        }
        return Optional.of(new DiscoveryInfo(
                DiscoveryInfo.Visibility.FRAMEWORK,
                Optional.of(app.id().taskName()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                found,
                Collections.emptySortedMap()));
    }

    private static HealthCheck healthCheck(
            HealthCheckDefinition check,
            AppDefinition app,
            List<Integer> hostPorts,
            TaskBuilder task,
            int failuresMax) {
        boolean scheduler = check.protocol().countedByScheduler();
        int delay = check.firstDelaySeconds();
        var built = new HealthCheck(
                probe(check, hostPorts, task),
                Duration.ofSeconds(delay),
                Duration.ofSeconds(check.intervalSeconds()),
                Duration.ofSeconds(check.timeoutSeconds()),
                Duration.ofSeconds(check.gracePeriodSeconds()),
                failuresMax,
                check.ipv6() && IpProtocolRules.problem(check, app).isEmpty(),
                check.ignoreHttp1xx() && scheduler,
                false,
                Optional.empty());
        return check.quickStart() ? built.withQuickStart() : built;
    }

    /** Returns the health checks of a sidecar that restarts alone. Its restart needs no budget, so the agent does not wait. */
    static List<HealthCheck> enforcedByAgent(AppDefinition definition, List<Integer> ports, TaskBuilder task) {
        return definition.healthChecks().stream()
                .map(check -> healthCheck(check, definition, ports, task, check.failuresMax()))
                .toList();
    }

    /** The scheduler kills unhealthy instances within the service's budget, so the agent only enforces the deadline. */
    private static int failuresOnAgent(HealthCheckDefinition check) {
        long more = check.failuresMax() > 0
                ? Math.ceilDiv(HEALTH_KILL_DELAY_MAX.toSeconds(), Math.max(1, check.intervalSeconds()))
                : 0;
        return Math.clamp(check.failuresMax() + more, 0, Integer.MAX_VALUE);
    }

    private static HealthCheck.Probe probe(HealthCheckDefinition check, List<Integer> hostPorts, TaskBuilder task) {
        if (check.protocol() == Protocol.COMMAND) {
            return new HealthCheck.Command(task.checkCommand(check.command()));
        }
        int port = port(check, hostPorts);
        return check.protocol().http()
                ? new HealthCheck.Http(check.protocol().tls() ? "https" : "http", port, check.path())
                : new HealthCheck.Tcp(port);
    }

    private static int port(HealthCheckDefinition check, List<Integer> hostPorts) {
        Optional<Integer> fixed = check.port();
        return fixed.isPresent() ? fixed.get() : hostPorts.get(check.portIndex().orElse(0));
    }
}
