package io.moorage.benchmarks.tasks;

import com.sun.management.OperatingSystemMXBean;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.extension.AgentExtensions;
import io.moorage.agent.runtime.extension.ExtensionException;
import io.moorage.agent.runtime.extension.PluginIsolation;
import io.moorage.agent.runtime.isolation.CgroupIsolator;
import io.moorage.agent.runtime.isolation.PortsIsolator;
import io.moorage.agent.runtime.launch.LaunchPipeline;
import io.moorage.agent.runtime.process.ProcessConfig;
import io.moorage.agent.runtime.process.ProcessContainerizer;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Measures the agent CPU time that a no-op isolator adds to a process task. The production runtime runs in this JVM with
 * a real keeper but no master or journal, which would hide the difference. Two identical baselines show the noise.
 */
public final class IsolatorBenchmark {
    private static final int WARMUP_ROUNDS = 3;
    private static final int IN_FLIGHT_MAX = 16;

    private final Path directory;
    private final Report report;
    private final BlockingQueue<ContainerEvent> terminated = new LinkedBlockingQueue<>();

    private record Variant(String field, String title, List<Isolator> isolators, Figures cpu) {}

    /** Implements {@code prepare}, because the agent skips the methods that an isolator inherits. */
    private static final class NoOp implements Isolator {
        @Override
        public String name() {
            return "no-op";
        }

        @Override
        public Preparation prepare(Launch launch) {
            return launch.unchanged();
        }
    }

    public IsolatorBenchmark(Path directory, Report report) {
        this.directory = directory;
        this.report = report;
    }

    public void measure(int rounds, int tasks) throws ExtensionException, InterruptedException {
        var variants = List.of(
                new Variant("baselineCpu", "CPU per task, no isolator", List.of(), new Figures()),
                new Variant("noOpCpu", "CPU per task, no-op isolator", List.of(new NoOp()), new Figures()),
                new Variant("controlCpu", "CPU per task, no isolator (control)", List.of(), new Figures()));
        var extensions = new AgentExtensions(directory);
        var plugins = new PluginIsolation(extensions, HostUsers.agentAlone());
        var processes = new ProcessContainerizer(
                ProcessConfig.in(directory.resolve("keeper")),
                List.of(new PortsIsolator(), CgroupIsolator.detect(directory)),
                plugins.prepared());
        try (extensions;
                var runtime = LaunchPipeline.of(processes, plugins.step())) {
            runtime.recover(List.of(), this::onEvent);
            try {
                var order = new ArrayList<>(variants);
                for (int round = -WARMUP_ROUNDS; round < rounds; round++) {
                    Collections.rotate(order, 1);
                    for (var variant : order) {
                        extensions.put("bench", variant.isolators());
                        long nanos = cpuNanosPerTask(runtime, tasks);
                        if (round >= 0) {
                            variant.cpu().add(nanos);
                        }
                    }
                }
            } finally {
                processes.endIdleKeeper();
            }
        }
        variants.forEach(variant -> report.latency(variant.field(), variant.title(), variant.cpu()));
    }

    private void onEvent(ContainerEvent event) {
        if (event instanceof ContainerEvent.Exited || event instanceof ContainerEvent.Failed) {
            terminated.add(event);
        }
    }

    private long cpuNanosPerTask(Containerizer runtime, int tasks) throws InterruptedException {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long before = system.getProcessCpuTime();
        int launched = 0;
        for (int done = 0; done < tasks; done++) {
            for (; launched < Math.min(tasks, done + IN_FLIGHT_MAX); launched++) {
                runtime.launch(container());
            }
            var event = terminated.poll(1, TimeUnit.MINUTES);
            if (!(event instanceof ContainerEvent.Exited exited)
                    || !exited.exit().equals(new ExitStatus.Exited(0))) {
                throw new IllegalStateException("A benchmark task did not finish: " + event);
            }
            runtime.remove(exited.containerId());
        }
        return (system.getProcessCpuTime() - before) / tasks;
    }

    private ContainerConfig container() {
        var id = UUID.randomUUID().toString().replace("-", "");
        var task = TaskInfo.process(
                new TaskId(id),
                "true",
                new AgentId("bench"),
                Resources.of(0.1, 32, 0),
                CommandInfo.shell(":", Map.of()));
        return new ContainerConfig(
                new ContainerId(id),
                new FrameworkId("bench"),
                task,
                directory.resolve("sandboxes").resolve(id).toString(),
                new TreeMap<>(),
                id);
    }
}
