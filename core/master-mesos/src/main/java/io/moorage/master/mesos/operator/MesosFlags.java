package io.moorage.master.mesos.operator;

import io.moorage.endpoints.MesosDuration;
import io.moorage.engine.Sorters.Sorter;
import io.moorage.engine.state.Decided;
import io.moorage.master.MasterConfig;
import io.moorage.master.MasterGroup;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.settings.Settings;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reports a master's configuration under the names of Mesos' flags. */
public record MesosFlags(MasterConfig master) {
    /** Returns the flags that have a counterpart, by name. */
    public SortedMap<String, String> under(Settings cluster) {
        var flags = new TreeMap<String, String>();
        cluster.addTo(flags);
        var links = cluster.agentLinks(master.limits().agentLinks());
        var engine = cluster.engine(master.limits().engine(), links);
        flags.put("agent_reregister_timeout", seconds(engine.agentReregisterTimeout()));
        flags.put("agent_ping_timeout", seconds(links.pingInterval()));
        flags.put("max_agent_ping_timeouts", String.valueOf(links.pingsMissedMax()));
        var allocation = master.limits().engine().allocation();
        flags.put("filter_gpu_resources", String.valueOf(allocation.filterGpuResources()));
        flags.put("min_allocatable_resources", allocation.minAllocatable().toString());
        flags.put("role_sorter", name(allocation.sorters().roles()));
        flags.put("framework_sorter", name(allocation.sorters().frameworks()));
        flags.put("offer_timeout", seconds(master.limits().engine().offerTimeout()));
        flags.put("registry_max_agent_age", seconds(engine.unreachableAgentAge()));
        flags.put(
                "allocator",
                master.allocator().map(chosen -> chosen.id().value()).orElse("hierarchical"));
        flags.put("max_completed_frameworks", String.valueOf(Decided.TORN_DOWN_MAX));
        flags.put("max_completed_tasks_per_framework", String.valueOf(ClusterHistory.TASKS_MAX));
        flags.put("max_unreachable_tasks_per_framework", String.valueOf(ClusterHistory.TASKS_MAX));
        flags.put("max_operator_event_stream_subscribers", String.valueOf(OperatorStreams.STREAMS_MAX));
        if (master.identity().secret().isPresent()) {
            flags.put("certificate_ttl", seconds(cluster.certificateTtl()));
        }
        var authentication = cluster.authentication(master.identity());
        flags.put("registry", "replicated_log");
        flags.put(
                "quorum", String.valueOf(master.group().map(MasterGroup::quorum).orElse(1)));
        master.zooKeeper().ifPresent(config -> {
            flags.put("zk", config.address().toString());
            flags.put("zk_session_timeout", seconds(config.sessionTimeout()));
        });
        flags.put("work_dir", master.dataDir().toString());
        flags.put("authenticate_http_readonly", String.valueOf(authentication.readonly()));
        flags.put("authenticate_http_readwrite", String.valueOf(authentication.readwrite()));
        flags.put("authenticate_http_frameworks", String.valueOf(authentication.frameworks()));
        return flags;
    }

    private static String name(Sorter sorter) {
        return sorter.name().toLowerCase(Locale.ROOT);
    }

    private static String seconds(Duration time) {
        return MesosDuration.format(time);
    }
}
