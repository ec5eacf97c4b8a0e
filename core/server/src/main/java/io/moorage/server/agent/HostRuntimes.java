package io.moorage.server.agent;

import io.moorage.agent.daemon.http.RuntimeReports;
import io.moorage.agent.runtime.docker.DockerDiscovery;
import io.moorage.agent.runtime.extension.AgentExtensions;
import io.moorage.agent.runtime.extension.PluginIsolation;
import io.moorage.agent.runtime.isolation.CgroupIsolator;
import io.moorage.agent.runtime.isolation.ContainerUsage;
import io.moorage.agent.runtime.plugged.PluginRuntimes;
import io.moorage.agent.runtime.python.PythonEnvironments;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.UnitLayout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The state of this host's runtimes.
 *
 * @param cgroups absent if --runtime disables the process runtime
 * @param docker absent if --runtime disables Docker
 */
record HostRuntimes(
        Optional<CgroupIsolator> cgroups,
        Optional<DockerDiscovery> docker,
        PluginRuntimes ofPlugins,
        AgentExtensions extensions,
        PluginIsolation plugins,
        NamesPart names,
        PythonEnvironments python,
        boolean runsBuildah)
        implements RuntimeReports {
    @Override
    public void subscribe(Consumer<List<RuntimeStatus>> advertised) {
        var listener = names.withWarning(advertised);
        var process = cgroups.map(isolator -> new RuntimeStatus(RuntimeStatus.PROCESS, true, isolator.shortfall()))
                .orElseGet(() -> new RuntimeStatus(
                        RuntimeStatus.PROCESS, false, "The process runtime is disabled by --runtime docker."));
        var states = new RuntimeStates(listener);
        ofPlugins.subscribe(states::pluginsChanged);
        extensions.subscribeSteps(states::stepsChanged);
        Consumer<RuntimeStatus> report = status -> states.builtInChanged(List.of(process, status));
        docker.ifPresentOrElse(
                discovery -> discovery.subscribe(report),
                () -> report.accept(
                        new RuntimeStatus(RuntimeStatus.DOCKER, false, "Docker is disabled by --runtime process.")));
    }

    /** Joins the reports of the built-in runtimes and those of plugins. */
    private static final class RuntimeStates {
        private final Consumer<List<RuntimeStatus>> listener;
        private List<RuntimeStatus> builtIn = List.of();
        private List<RuntimeStatus> provided = List.of();
        private List<RuntimeStatus> steps = List.of();

        RuntimeStates(Consumer<List<RuntimeStatus>> listener) {
            this.listener = listener;
        }

        synchronized void builtInChanged(List<RuntimeStatus> states) {
            builtIn = states;
            listener.accept(
                    Stream.of(builtIn, provided, steps).flatMap(List::stream).toList());
        }

        synchronized void stepsChanged(List<RuntimeStatus> states) {
            steps = states;
            pluginsChanged(provided);
        }

        synchronized void pluginsChanged(List<RuntimeStatus> states) {
            provided = states;
            if (!builtIn.isEmpty()) {
                builtInChanged(builtIn);
            }
        }
    }

    @Override
    public boolean installsPython() {
        return cgroups.isPresent() && python.available();
    }

    @Override
    public void subscribeResources(Resources configured, Consumer<Resources> listener) {
        extensions.subscribe(configured, listener);
    }

    @Override
    public void subscribeUnits(Consumer<SortedMap<String, UnitLayout>> listener) {
        extensions.subscribeUnits(listener);
    }

    /** Begins a measurement: the kernel's and the isolators' statistics, by the pid of a container's first process. */
    LongFunction<SortedMap<String, Number>> usage() {
        var kernel = ContainerUsage.now();
        var isolators = plugins.usage();
        return pid -> {
            var statistics = kernel.of(pid);
            statistics.putAll(isolators.getOrDefault(pid, Map.of()));
            return statistics;
        };
    }
}
