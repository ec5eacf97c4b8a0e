package io.moorage.agent.daemon.http;

import io.moorage.agent.daemon.disk.HostDisk;
import io.moorage.agent.daemon.plugins.AgentPlugins;
import io.moorage.agent.daemon.reclaim.ReclaimHost;
import io.moorage.agent.daemon.volumes.HostedVolumes;
import io.moorage.endpoints.ProcessLog;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * What the endpoints can tell of the host.
 *
 * @param usage begins a look at what containers use now: by the first process of one, its numbers by Mesos' names, none where it does not run. May block
 * @param counted what runtimes have counted since the agent's start, by Mesos' names of metrics
 * @param log of this process
 * @param runtimes the state of the host's runtimes
 * @param plugins the host's plugins, which the agent loads and closes
 * @param reclaim empty if reclaim is disabled
 * @param disk the images and caches of the runtimes
 * @param volumes receives the named volumes, which the runtimes must mount
 * @param meshed whether the agent's address is in the mesh
 */
public record HostView(
        Supplier<LongFunction<SortedMap<String, Number>>> usage,
        Supplier<SortedMap<String, Double>> counted,
        ProcessLog log,
        RuntimeReports runtimes,
        Optional<AgentPlugins> plugins,
        Optional<ReclaimHost> reclaim,
        HostDisk disk,
        Consumer<HostedVolumes> volumes,
        boolean meshed) {
    /** Creates a view that reports no runtimes. */
    public HostView(
            Supplier<LongFunction<SortedMap<String, Number>>> usage,
            Supplier<SortedMap<String, Double>> counted,
            ProcessLog log) {
        this(
                usage,
                counted,
                log,
                RuntimeReports.NONE,
                Optional.empty(),
                Optional.empty(),
                HostDisk.NONE,
                unused -> {},
                false);
    }

    /** Nothing is measured, and the log is no file. */
    public static HostView blind() {
        return new HostView(() -> pid -> new TreeMap<>(), TreeMap::new, ProcessLog.unwritten());
    }
}
