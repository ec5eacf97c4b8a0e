package io.moorage.master.usage.report;

import io.moorage.api.Resources;
import io.moorage.engine.state.LiveTask;
import io.moorage.master.identity.Visible;
import io.moorage.master.server.Answers;
import io.moorage.master.usage.UsageTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** Lists the allocated and used resources of the measured tasks that the caller may see. */
record UsageRoute(Visible visible, UsageTable table) {
    private static final double BYTES_PER_MIB = 1024 * 1024;

    void handle(RoutingContext context) {
        Answers.rendered(context, visible, published -> {
            var tasks = published.state().agents().stream()
                    .flatMap(agent -> agent.tasks().values().stream())
                    .filter(task -> !task.latest().terminal())
                    .flatMap(task -> table.find(task.key()).map(sample -> json(task, sample)).stream());
            return new JsonObject().put("tasks", new JsonArray(tasks.toList()));
        });
    }

    private static JsonObject json(LiveTask task, UsageTable.Sample sample) {
        var allocated = task.info().resources().flattened();
        return new JsonObject()
                .put("id", task.key().taskId().value())
                .put("frameworkId", task.key().frameworkId().value())
                .put("name", task.info().name())
                .put("role", task.role().value())
                .put("agentId", task.agentId().value())
                .put("at", sample.at().toString())
                .put("intervalSeconds", sample.interval().toMillis() / 1000.0)
                .put(
                        "allocated",
                        JsonObject.of("cpus", allocated.units(Resources.CPUS), "mem", allocated.units(Resources.MEM)))
                .put(
                        "used",
                        JsonObject.of(
                                "cpus",
                                sample.usage().cpus(),
                                "mem",
                                sample.usage().memBytes() / BYTES_PER_MIB));
    }
}
