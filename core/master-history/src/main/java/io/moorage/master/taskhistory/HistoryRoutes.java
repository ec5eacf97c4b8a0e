package io.moorage.master.taskhistory;

import io.moorage.api.Role;
import io.moorage.engine.state.Sight;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.parts.Parts;
import io.moorage.master.server.Call;
import io.moorage.master.server.Csv;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Times;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRunPage;
import io.moorage.protocol.json.RecordWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Lists the history of tasks and capacity. */
public final class HistoryRoutes implements Feature {
    private static final int LIMIT_DEFAULT = 100;
    private static final Csv CSV = new Csv()
            .column("task", "/id")
            .column("kind", "/workload/kind")
            .column("workload", "/workload/id")
            .column("role", "/role")
            .column("agent", "/agentId")
            .column("host", "/hostname")
            .column("cpus", "/request/resources/cpus")
            .column("mem", "/request/resources/mem")
            .column("disk", "/request/resources/disk")
            .column("gpus", "/request/resources/gpus")
            .column("peak_cpus", "/peak/cpus")
            .column("peak_mem", "/peak/mem")
            .column("submitted", "/request/submittedAt")
            .column("launched", "/launchedAt")
            .column("started", "/startedAt")
            .column("ended", "/end/at")
            .column("outcome", "/end/outcome")
            .column("exit_code", "/end/exitCode")
            .column("reason", "/end/reason")
            .column("message", "/end/message")
            .column("archive", "/archive");

    private final TaskHistory history;
    private final Parts.Source workloads;

    public HistoryRoutes(TaskHistory history, Parts.Source workloads) {
        this.history = history;
        this.workloads = workloads;
    }

    @Override
    public void mount(Routes routes) {
        routes.read(HistoryApi.LIST_TASK_HISTORY, this::tasks);
        routes.handle(HistoryApi.EXPORT_TASK_HISTORY, this::export);
        routes.read(HistoryApi.LIST_CAPACITY_HISTORY, this::capacity);
    }

    private void export(Call<?, ?> call) {
        call.master()
                .vertx()
                .executeBlocking(() -> tasks(call), false)
                .onSuccess(page -> {
                    var response = call.context().response();
                    page.next().ifPresent(cursor -> response.putHeader("x-moor-next", cursor));
                    response.putHeader("content-type", "text/csv; charset=utf-8")
                            .end(CSV.write(page.tasks().stream().map(RecordWriter::write)));
                })
                .onFailure(call.context()::fail);
    }

    private TaskRunPage tasks(Call<?, ?> call) {
        var sight = call.sight();
        var role = text(call, "role").map(name -> new Role(name).value());
        var plugins = PluginDeclarations.of(call.published().state().decided());
        var filter = new TaskFilter(
                text(call, "workload"),
                text(call, "task"),
                text(call, "kind"),
                owner -> owner.visibleTo(sight)
                        && role.map(name -> (owner.role() + "/").startsWith(name + "/"))
                                .orElse(true),
                flag(call, "failed"),
                flag(call, "running"),
                since(call),
                plugins.withSteps(),
                plugins::runsOf,
                workloads.parts(call.caller(), call.query(Parts.PARAMETER)),
                text(call, "search"));
        int limit = limit(call);
        var page = read(db -> new HistoryReader(db).tasks(filter, limit, text(call, "cursor")));
        return new TaskRunPage(
                page.entries().stream().map(HistoryEntry.Task::run).toList(), page.next());
    }

    private HistoryApi.CapacityChangePage capacity(Call<?, ?> call) {
        if (!call.sight().equals(Sight.ALL)) {
            throw new HttpException(
                    403, "Cannot list the changes of capacity: that needs the right to see every role.");
        }
        var since = since(call).orElse(Instant.EPOCH);
        int limit = limit(call);
        var page = read(db -> new HistoryReader(db).capacity(since, limit, text(call, "cursor")));
        return new HistoryApi.CapacityChangePage(
                page.entries().stream()
                        .map(entry -> ((HistoryEntry.Capacity) entry).change())
                        .toList(),
                page.next(),
                read(db -> new HistoryReader(db).completeSince()));
    }

    private <T> T read(HistoryDatabase.Work<T> query) {
        try {
            return history.read(query);
        } catch (IOException e) {
            throw new HttpException(
                    503, "Cannot read the task history: %s. Check the master's disk.".formatted(e.getMessage()));
        }
    }

    private static Optional<String> text(Call<?, ?> call, String name) {
        return call.query(name).filter(value -> !value.isEmpty());
    }

    private static Optional<Instant> since(Call<?, ?> call) {
        return text(call, "since").map(text -> Times.parse(text, Instant.now()));
    }

    private static boolean flag(Call<?, ?> call, String name) {
        var value = text(call, name).orElse("false");
        if (!value.matches("true|false")) {
            throw new IllegalArgumentException("'%s' must be true or false; got '%.100s'.".formatted(name, value));
        }
        return value.equals("true");
    }

    private static int limit(Call<?, ?> call) {
        var value = text(call, "limit").orElse(String.valueOf(LIMIT_DEFAULT));
        if (!value.matches("[1-9]\\d{0,8}") || Integer.parseInt(value) > HistoryApi.LIMIT_MAX) {
            throw new IllegalArgumentException(
                    "'limit' must be from 1 to %d; got '%.100s'.".formatted(HistoryApi.LIMIT_MAX, value));
        }
        return Integer.parseInt(value);
    }
}
