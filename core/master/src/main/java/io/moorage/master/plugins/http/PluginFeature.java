package io.moorage.master.plugins.http;

import io.moorage.endpoints.LocalOwner;
import io.moorage.link.previous.PreviousDefaults;
import io.moorage.master.changes.RecentChanges;
import io.moorage.master.plugins.HostLinks;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.allocator.AllocatorStatus;
import io.moorage.master.plugins.replication.PluginReplication;
import io.moorage.master.plugins.runtime.PluginHostConfig;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.server.WebSockets;
import io.moorage.protocol.api.AgentLinkApi;
import io.moorage.protocol.api.StatusApi;
import io.moorage.protocol.api.WorkloadApi;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.TreeMap;

/** Hosts the master's plugins, and serves their paths and their management. */
public final class PluginFeature implements Feature {
    private final MasterContext master;
    private final RecentChanges changes;
    private final PendingResponses responses;
    private final PluginHost host;
    private final HostLinks links;
    private final Optional<PluginReplication> replication;
    private ArchiveRequest.Store archives = (context, role, next) -> context.fail(404);

    /** Creates the host. It runs {@code onChange} when a plugin may have become ready. */
    public PluginFeature(
            MasterContext master,
            PluginHostConfig config,
            Path logs,
            PendingResponses responses,
            RecentChanges changes,
            Optional<PluginReplication> replication,
            Runnable onChange) {
        this.master = master;
        this.responses = responses;
        this.changes = changes;
        this.replication = replication;
        host = new PluginHost(config, master.loop(), Clock.systemUTC(), responses, onChange);
        links = new HostLinks(
                master.vertx(), host, HostLinks.Times.of(config.callbackTimeout()), master.version(), logs);
        host.reachedBy(links);
        links.admit(master.gate()::admitHost);
        replication.ifPresent(host::replicatedBy);
    }

    public PluginHost host() {
        return host;
    }

    public HostLinks links() {
        return links;
    }

    public PendingResponses responses() {
        return responses;
    }

    /** Sets where the archives of workloads go. Call it before {@link #mount}. */
    public void storeArchivesWith(ArchiveRequest.Store store) {
        archives = store;
    }

    @Override
    public void mount(Routes routes) {
        routes.claim(new PluginRequests(master, host, responses, changes, archives));
        routes.add(AgentLinkApi.CONNECT_SCHEDULER_HOST, context -> {
            boolean fromOwner = LocalOwner.sent(context.request());
            WebSockets.accept(context, "scheduler host", links.open(), socket -> links.accept(socket, fromOwner));
        });
        routes.handle(WorkloadApi.LIST_WORKLOAD_KINDS, new WorkloadKindsRoute(host, master.authority())::handle);
        routes.handle(
                StatusApi.GET_ALLOCATOR,
                call -> call.respond(host.allocator()
                        .map(this::describe)
                        .orElseGet(() -> new StatusApi.Allocator(
                                "drf",
                                "RUNNING",
                                PreviousDefaults.RELEASE,
                                PreviousDefaults.CURRENT,
                                Optional.empty()))));
        new PluginRoutes(host).mount(routes);
        replication.ifPresent(zips -> zips.start(routes));
    }

    private StatusApi.Allocator describe(AllocatorStatus chosen) {
        var dropped = new TreeMap<String, Long>();
        chosen.dropped().forEach((fault, rows) -> dropped.put(fault.name(), rows));
        var plugin = new StatusApi.AllocatorPlugin(
                chosen.version(),
                chosen.reason(),
                chosen.plans(),
                chosen.offers(),
                chosen.cut(),
                dropped,
                chosen.failures());
        return new StatusApi.Allocator(
                chosen.name(),
                chosen.state().name(),
                PreviousDefaults.RELEASE,
                PreviousDefaults.CURRENT,
                Optional.of(plugin));
    }
}
