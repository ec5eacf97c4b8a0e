package io.moorage.master.files;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.link.ToMaster;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.parts.Parts;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.RequestThreads;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Times;
import io.moorage.master.stores.SandboxStream;
import io.moorage.master.taskhistory.TaskFilter;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.moorage.protocol.api.LogApi;
import io.moorage.protocol.json.RecordWriter;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Searches the logs of the tasks in the history, with the same authorization as a read of their files. */
public final class LogSearchRoutes implements Feature {
    private static final int SEARCHES_MAX = 4;
    private static final int TASKS_MAX = 5_000;
    private static final long BYTES_MAX = 256L << 20;
    private static final int READ_BYTES = 1 << 20;
    private static final Duration DURATION_MAX = Duration.ofSeconds(15);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(12);

    /** A read that fails after this long has timed out, here or on the agent's link. */
    private static final Duration SLOW_FAILURE = Duration.ofSeconds(5);

    private final TaskFileSource files;
    private final TaskHistory history;
    private final Parts.Source workloads;
    private final RequestThreads threads = new RequestThreads("log searches", SEARCHES_MAX);

    public LogSearchRoutes(TaskFileSource files, TaskHistory history, Parts.Source workloads) {
        this.files = files;
        this.history = history;
        this.workloads = workloads;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(
                LogApi.SEARCH_LOGS,
                call -> threads.run(
                                call.context().vertx().getOrCreateContext(),
                                call.caller(),
                                () -> Answers.encode(RecordWriter.write(search(call))))
                        .onSuccess(body -> Answers.send(call.context().response(), 200, body))
                        .onFailure(call.context()::fail));
    }

    private LogApi.LogMatches search(Call<?, ?> call) {
        long deadline = System.nanoTime() + DURATION_MAX.toNanos();
        var query = query(call);
        var cursor = text(call, "cursor").map(LogCursor::parse).orElse(LogCursor.START);
        var plugins = PluginDeclarations.of(call.published().state().decided());
        var runs = tasks(call, plugins, query.since());
        var response = call.context().response();
        var search = new LogSearch(
                query,
                plugins.withSteps(),
                new CallerFiles(call.caller()),
                () -> System.nanoTime() - deadline > 0 || response.closed());
        if (runs.isEmpty()) {
            search.warn("The task history has no task to search.");
        } else if (runs.size() > TASKS_MAX) {
            search.warn("Only the latest %d tasks are searched. Search an older task by its ID.".formatted(TASKS_MAX));
        }
        return search.run(runs.stream().limit(TASKS_MAX).toList(), cursor);
    }

    private List<TaskRun> tasks(Call<?, ?> call, PluginDeclarations plugins, Optional<Instant> since) {
        var sight = call.sight();
        var filter = new TaskFilter(
                text(call, "workload"),
                text(call, "task"),
                text(call, "kind"),
                owner -> owner.visibleTo(sight),
                false,
                true,
                since,
                plugins.withSteps(),
                plugins::runsOf,
                workloads.parts(call.caller(), call.query(Parts.PARAMETER)),
                Optional.empty());
        try {
            return history.latest(filter, TASKS_MAX + 1);
        } catch (IOException e) {
            throw new HttpException(
                    503, "Cannot read the task history: %s. Check the master's disk.".formatted(e.getMessage()));
        }
    }

    private static LogSearch.Query query(Call<?, ?> call) {
        boolean ignoreCase = checked(call, "ignoreCase", "true|false", "true or false")
                .map(Boolean::parseBoolean)
                .orElse(false);
        int limit = checked(call, "limit", "[1-9]\\d{0,8}", "a positive integer")
                .map(Integer::parseInt)
                .orElse(LogApi.MATCHES_MAX);
        return new LogSearch.Query(
                new LinePattern(text(call, "pattern").orElse(""), ignoreCase),
                checked(call, "stream", "stdout|stderr", "stdout or stderr").orElse(""),
                text(call, "since").map(text -> Times.parse(text, Instant.now())),
                Math.min(limit, LogApi.MATCHES_MAX),
                BYTES_MAX);
    }

    private static Optional<String> checked(Call<?, ?> call, String name, String regex, String expected) {
        var value = text(call, name);
        if (value.isPresent() && !value.get().matches(regex)) {
            throw new IllegalArgumentException("'%s' must be %s; got '%.100s'.".formatted(name, expected, value.get()));
        }
        return value;
    }

    private static Optional<String> text(Call<?, ?> call, String name) {
        return call.query(name).filter(value -> !value.isEmpty());
    }

    private final class CallerFiles implements LogSearch.Source {
        private final Caller caller;

        /** The agents that have timed out, so that a request waits for each only once. */
        private final Set<String> silent = new HashSet<>();

        CallerFiles(Caller caller) {
            this.caller = caller;
        }

        @Override
        public ToMaster.FileContent read(TaskRun run, String path, long offset) throws IOException {
            return await(run, path, place -> files.read(place, offset, READ_BYTES));
        }

        @Override
        public ToMaster.FileListing list(TaskRun run, String path) throws IOException {
            return await(run, path, files::list);
        }

        private <T> T await(TaskRun run, String path, Function<TaskFileSource.Place, Future<T>> read)
                throws IOException {
            if (!silent.contains(run.agentId())) {
                var task = new TaskKey(new FrameworkId(run.frameworkId()), new TaskId(run.id()));
                long start = System.nanoTime();
                var result = files.locate(caller, task, Optional.of(new AgentId(run.agentId())), path)
                        .compose(read);
                try {
                    return SandboxStream.await(result.timeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
                } catch (IOException e) {
                    if (System.nanoTime() - start < SLOW_FAILURE.toNanos()) {
                        throw e;
                    }
                    silent.add(run.agentId());
                }
            }
            throw new IOException("Timed out waiting for its host '%s' or the archive.".formatted(run.hostname()));
        }
    }
}
