package io.moorage.master.plugins.http;

import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.master.identity.Authority;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.server.Call;
import io.moorage.protocol.api.WorkloadApi;
import io.moorage.protocol.api.WorkloadApi.PluginTab;
import java.util.ArrayList;

/** Lists the workload kinds and web UI tabs of the plugins that the caller may use. */
record WorkloadKindsRoute(PluginHost plugins, Authority authority) {
    void handle(Call<?, WorkloadApi.WorkloadCatalog> call) {
        boolean loading = !plugins.isUnclaimed(SchedulerDescription.WORKLOADS_PATH);
        var kinds = new ArrayList<WorkloadApi.WorkloadKind>();
        var pages = new ArrayList<PluginTab>();
        for (var plugin : plugins.listings()) {
            if (authority.mayUse(call.caller(), plugin.id(), true)) {
                var id = plugin.id().value();
                var frameworkId = plugin.frameworkId().map(FrameworkId::value).orElse("");
                var description = plugin.description();
                description.kinds().forEach(kind -> kinds.add(new WorkloadApi.WorkloadKind(kind, id, frameworkId)));
                var paths = description.servedPaths();
                description.page().ifPresent(page -> pages.add(new PluginTab(id, page.title(), page.path(), paths)));
            }
        }
        call.respond(new WorkloadApi.WorkloadCatalog(kinds, pages, loading));
    }
}
