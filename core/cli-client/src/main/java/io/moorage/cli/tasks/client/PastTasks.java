package io.moorage.cli.tasks.client;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A query of the master's task history. */
public final class PastTasks {
    private static final int MEMBERS_MAX = 50;

    private final MasterClient master;
    private final Map<String, String> filters;

    public PastTasks(MasterClient master) {
        this(master, Map.of());
    }

    private PastTasks(MasterClient master, Map<String, String> filters) {
        this.master = master;
        this.filters = filters;
    }

    /** Returns a query with one more parameter of {@link HistoryApi#LIST_TASK_HISTORY}. */
    public PastTasks with(String name, Object value) {
        var more = new TreeMap<>(filters);
        more.put(name, value.toString());
        return new PastTasks(master, more);
    }

    public PastTasks of(String kind, String workload) {
        return with("kind", kind).with("workload", workload);
    }

    /** Returns the query for {@code KIND:ID} and its children. */
    public PastTasks ofOwner(String owner) {
        return with("owner", owner);
    }

    /** Returns the query for a workload's {@code ID} or {@code KIND:ID}, if the history has tasks of it. */
    public Optional<PastTasks> ofWorkload(String text, UnaryOperator<String> pluginOfKind) {
        int colon = text.indexOf(':');
        return Stream.concat(
                        Stream.of(with("workload", text)),
                        Stream.of(text)
                                .filter(any -> colon > 0 && colon < text.length() - 1)
                                .map(any ->
                                        of(pluginOfKind.apply(text.substring(0, colon)), text.substring(colon + 1))))
                .filter(query -> !text.isEmpty()
                        && !query.with("running", true).latest(1).isEmpty())
                .findFirst();
    }

    /** Returns the latest tasks, and none if the master has no history or cannot read it. */
    public List<TaskRun> latest(int limit) {
        var request = with("limit", limit).request(HistoryApi.LIST_TASK_HISTORY);
        var answer = master.send(request);
        return answer.ok() ? request.read(answer).tasks() : List.of();
    }

    /** Returns when the running tasks started, by framework and task ID, as far as the history knows. */
    public Map<List<String>, Instant> starts() {
        var starts = new HashMap<List<String>, Instant>();
        for (var run : with("running", true).with("since", "1s").latest(HistoryApi.LIMIT_MAX)) {
            run.startedAt().ifPresent(at -> starts.putIfAbsent(List.of(run.frameworkId(), run.id()), at));
        }
        return starts;
    }

    /** Returns the task that ended last, with the others of its pod or gang. Failed ones come first. */
    public List<TaskRun> lastExit() {
        return lastExit(any -> true);
    }

    /** Does the same among the wanted tasks. */
    public List<TaskRun> lastExit(Predicate<TaskRun> wanted) {
        var runs = latest(MEMBERS_MAX).stream().filter(wanted).toList();
        var gang = runs.stream().findFirst().flatMap(run -> run.request().gang());
        return runs.stream()
                .limit(gang.isPresent() ? MEMBERS_MAX : 1)
                .filter(run -> run.request().gang().equals(gang))
                .sorted(Comparator.comparing(run -> !run.failed()))
                .toList();
    }

    public HistoryApi.TaskRunPage page() {
        var request = request(HistoryApi.LIST_TASK_HISTORY);
        return request.read(checked(master.send(request)));
    }

    /** Returns empty if the caller may not read the history. */
    public Optional<HistoryApi.TaskRunPage> pageIfKept() {
        var request = request(HistoryApi.LIST_TASK_HISTORY);
        return Optional.of(master.send(request))
                .filter(answer -> !answer.forbidden())
                .map(answer -> request.read(checked(answer)));
    }

    /** Returns the latest launch of a task, whether or not it has ended. */
    public Optional<TaskRun> find(Sandbox task) {
        return with("task", task.taskId()).with("running", true).latest(MEMBERS_MAX).stream()
                .filter(run -> run.id().equals(task.taskId()))
                .findFirst();
    }

    /** One page as CSV, with a header line. */
    public record CsvPage(String text, Optional<String> next) {
        public Stream<String> lines() {
            return text.lines();
        }
    }

    public CsvPage csv() {
        var response =
                master.getWithHeader(request(HistoryApi.EXPORT_TASK_HISTORY).url(), "x-moor-next");
        return new CsvPage(checked(response.getKey()).text(), response.getValue());
    }

    public Sandbox sandbox(TaskRun run) {
        return new Sandbox(master, run.frameworkId(), run.id(), run.agentId());
    }

    private static Answer checked(Answer answer) {
        return answer.orFail("Cannot read the task history.", "Fix the error above and retry.");
    }

    private <R> ApiRequest<Empty, R> request(Operation<Empty, R> operation) {
        var request = ApiRequest.of(operation);
        for (var filter : filters.entrySet()) {
            request = request.query(filter.getKey(), filter.getValue());
        }
        return request;
    }
}
