package io.moorage.master.plugins.http;

import io.moorage.master.changes.RecentChanges;
import io.moorage.master.plugins.HostLinks;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.replication.PluginReplication;
import io.moorage.master.plugins.runtime.PluginHostConfig;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.server.WebSockets;
import io.moorage.protocol.api.AgentLinkApi;
import io.moorage.protocol.api.StatusApi;
import io.moorage.protocol.api.WorkloadApi;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/** Hosts the master's plugins, and serves their paths and their management. */
public final class PluginFeature implements Feature {
    private final MasterContext master;
    private final RecentChanges changes;
    private final PendingResponses responses;
    private final PluginHost host;
    private final HostLinks links;
    private final Optional<PluginReplication> replication;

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
        links.admit(master.gate()::mayBring);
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

    @Override
    public void mount(Routes routes) {
        routes.claim(new PluginRequests(master, host, responses, changes));
        routes.add(
                AgentLinkApi.CONNECT_SCHEDULER_HOST,
                context -> WebSockets.accept(context, "scheduler host", links.open(), links::accept));
        routes.handle(WorkloadApi.LIST_WORKLOAD_KINDS, new WorkloadKindsRoute(host, master.authority())::handle);
        routes.handle(StatusApi.GET_ALLOCATOR, call -> Answers.json(call.context(), 200, allocator()));
        new PluginRoutes(host).mount(routes);
        replication.ifPresent(zips -> zips.start(routes));
    }

    private JsonObject allocator() {
        return host.allocator()
                .map(chosen -> {
                    var dropped = new JsonObject();
                    chosen.dropped().forEach((fault, rows) -> dropped.put(fault.name(), rows));
                    return new JsonObject()
                            .put("name", chosen.name())
                            .put("version", chosen.version())
                            .put("state", chosen.state().name())
                            .put("reason", chosen.reason())
                            .put("plans", chosen.plans())
                            .put("offers", chosen.offers())
                            .put("cut", chosen.cut())
                            .put("dropped", dropped)
                            .put("failures", chosen.failures());
                })
                .orElseGet(() -> JsonObject.of("name", "drf", "state", "RUNNING"));
    }
}
