package io.moorage.testkit.io;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.api.TaskUsage;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The committed streams, outbound requests and metrics of a scheduler under test. The test plays the servers. */
public final class FakeIo {
    private record Exchange(IoCall.SendHttp request, Instant deadline, Consumer<IoEvent> results) {}

    private final Map<RequestId, FakeStream> streams = new LinkedHashMap<>();
    private final List<Exchange> exchanges = new ArrayList<>();
    private final Map<TaskId, TaskUsage> usage = new HashMap<>();
    private final Map<IoCall.AwaitWithdrawal, Consumer<IoEvent>> withdrawals = new LinkedHashMap<>();
    private final FakeProviders providers = new FakeProviders();
    private Optional<FakeStream> last = Optional.empty();
    private List<Metric> metrics = List.of();
    private Function<Request, Optional<Response>> kinds = request -> Optional.empty();

    /** Returns the stream that was opened last. The request that opens a stream returns 200 with an empty body. */
    public FakeStream lastStream() {
        return last.orElseThrow(() -> new AssertionError("The scheduler has not opened a stream."));
    }

    /** Returns the outbound requests that have no result yet, oldest first. */
    public List<IoCall.SendHttp> requests() {
        return exchanges.stream().map(Exchange::request).toList();
    }

    /** Responds to all pending notifications, and to those that follow at once, and returns their bodies. */
    public List<JsonNode> receiveNotifications(int status) {
        var bodies = new ArrayList<JsonNode>();
        for (var next = nextNotification(); next.isPresent(); next = nextNotification()) {
            bodies.add(((Parsed.Document) JsonText.parse(next.get().body().toUtf8())).node());
            respond(next.get().id(), status, "");
        }
        return bodies;
    }

    private Optional<IoCall.SendHttp> nextNotification() {
        return requests().stream()
                .filter(request -> request.webhook().isPresent())
                .findFirst();
    }

    public void respond(String id, int status, String body) {
        respond(id, new Response(status, Map.of(), Blob.utf8(body)));
    }

    public void respond(String id, Response response) {
        finish(
                exchange(id),
                response.body().length() > IoCall.BODY_BYTES_MAX
                        ? failure(id, IoEvent.FailureCause.TOO_LARGE)
                        : new IoEvent.HttpResponded(id, response));
    }

    public void fail(String id, IoEvent.FailureCause cause) {
        finish(exchange(id), failure(id, cause));
    }

    /** Sets what {@link IoCall.ReadUsage} returns for a task from now on. */
    public void measure(TaskUsage measured) {
        usage.put(measured.task().taskId(), measured);
    }

    /** Returns the scheduler's calls to node providers. */
    public FakeProviders providers() {
        return providers;
    }

    /** Confirms the withdrawals that the scheduler awaits, and returns them. */
    public List<IoCall.AwaitWithdrawal> confirmWithdrawals() {
        var awaited = new LinkedHashMap<>(withdrawals);
        withdrawals.clear();
        awaited.forEach((call, results) -> results.accept(new IoEvent.Withdrawn(call.id(), true)));
        return List.copyOf(awaited.keySet());
    }

    /** Responds to each {@link IoCall.CallKind} and {@link IoCall.CallApi} from now on. Without a response, the call fails. */
    public void serveKinds(Function<Request, Optional<Response>> server) {
        kinds = server;
    }

    public List<Metric> metrics() {
        return metrics;
    }

    /** Performs a committed call. Called by the test host. */
    public void perform(IoCall call, Instant now, Consumer<IoEvent> results) {
        switch (call) {
            case IoCall.OpenStream open -> open(open.requestId(), results);
            case IoCall.WriteStream write ->
                write.streams().stream()
                        .map(streams::get)
                        .filter(Objects::nonNull)
                        .forEach(stream -> stream.write(write.data()));
            case IoCall.CloseStream close ->
                Optional.ofNullable(streams.remove(close.requestId())).ifPresent(FakeStream::end);
            case IoCall.SendHttp send
            when exchanges.size() >= IoCall.SendHttp.IN_FLIGHT_MAX ->
                results.accept(failure(send.id(), IoEvent.FailureCause.TOO_MANY));
            case IoCall.SendHttp send -> exchanges.add(new Exchange(send, now.plus(send.timeout()), results));
            case IoCall.CallProvider provider -> providers.perform(provider, results);
            case IoCall.CallKind kind -> results.accept(serve(kind.id(), kind.request()));
            case IoCall.CallApi api -> results.accept(serve(api.id(), api.request()));
            case IoCall.CallChild child -> results.accept(failure(child.id(), IoEvent.FailureCause.CONNECTION));
            case IoCall.RunInChild run -> results.accept(failure(run.id(), IoEvent.FailureCause.CONNECTION));
            case IoCall.ReadUsage read ->
                results.accept(new IoEvent.UsageRead(read.tasks().stream()
                        .map(usage::get)
                        .filter(Objects::nonNull)
                        .toList()));
            case IoCall.AwaitWithdrawal await -> withdrawals.put(await, results);
            case IoCall.PublishMetrics publish -> metrics = publish.metrics();
        }
    }

    /** Fails the requests whose timeout has passed. Called by the test host. */
    public void expire(Instant now) {
        exchanges.stream()
                .filter(exchange -> !exchange.deadline().isAfter(now))
                .toList()
                .forEach(exchange -> finish(exchange, failure(exchange.request().id(), IoEvent.FailureCause.TIMEOUT)));
    }

    /** Returns the earliest timeout of a pending request, or {@link Instant#MAX}. */
    public Instant nextDeadline() {
        return exchanges.stream()
                .map(Exchange::deadline)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** Ends everything that an incarnation started. Called by the test host. */
    public void reset() {
        streams.values().forEach(FakeStream::end);
        streams.clear();
        exchanges.clear();
        withdrawals.clear();
        providers.reset();
        metrics = List.of();
    }

    private IoEvent serve(String id, Request request) {
        return kinds.apply(request)
                .<IoEvent>map(response -> new IoEvent.HttpResponded(id, response))
                .orElseGet(() -> failure(id, IoEvent.FailureCause.CONNECTION));
    }

    private void open(RequestId id, Consumer<IoEvent> results) {
        var stream = streams.computeIfAbsent(
                id,
                absent -> new FakeStream(cause -> {
                    streams.remove(id);
                    results.accept(new IoEvent.StreamClosed(id, cause));
                }));
        last = Optional.of(stream);
        if (streams.size() > IoCall.OpenStream.STREAMS_MAX) {
            stream.close(IoEvent.CloseCause.REJECTED);
        }
    }

    private Exchange exchange(String id) {
        return exchanges.stream()
                .filter(exchange -> exchange.request().id().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError("Request '%s' is not pending. Pending: %s".formatted(id, requests())));
    }

    private void finish(Exchange exchange, IoEvent result) {
        if (exchanges.remove(exchange)) {
            exchange.results().accept(result);
        }
    }

    private static IoEvent failure(String id, IoEvent.FailureCause cause) {
        return new IoEvent.HttpFailed(id, cause, "Simulated failure: " + cause);
    }
}
