package io.moorage.endtoend;

import static io.moorage.endtoend.StreamComparison.about;
import static io.moorage.endtoend.StreamComparison.what;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.endtoend.Recording.Exchange;
import io.moorage.wire.Encoding;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks a running master and its agents what recorded ones were asked, in the same order. What the recorded master had given names itself is asked for
 * by ours: an offer by the oldest of its agent that nobody has answered, a status by its task and state. Who is offered an agent first is not recorded:
 * whoever holds what the recording has another one answer gives it up.
 */
final class Replay implements AutoCloseable {
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);
    private static final Set<String> SENT = Set.of("content-type", "accept", "mesos-stream-id");
    private static final List<String> COMPARED = List.of("content-type", "allow", "location", "www-authenticate");
    private static final Pattern OFFER = Pattern.compile("[0-9a-f-]{36}-O[0-9]+");
    private static final Pattern STATUS = Pattern.compile("\"uuid\":\"([A-Za-z0-9+/]{22}==)\"");

    private final HttpClient http = HttpClient.newHttpClient();
    private static final Pattern AGENT = Pattern.compile("-S[0-9]+");

    private static final Set<String> OVER = Set.of(
            "TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_GONE_BY_OPERATOR", "TASK_DROPPED");

    private final ReplayedCluster cluster;
    private final Differences differences;
    private final Normal normal;
    private final StreamComparison comparison;
    /** By what stands for it in the recording. */
    private final Map<String, String> ours = new ConcurrentHashMap<>();

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    private final Map<Exchange, ReplayedStream> streams = new LinkedHashMap<>();
    private int reconciledOperations;

    Replay(ReplayedCluster cluster, Differences differences) {
        this.cluster = cluster;
        this.differences = differences;
        ours.putAll(cluster.known());
        normal = new Normal(ours.entrySet().stream()
                .filter(name -> AGENT.matcher(name.getKey()).matches())
                .collect(Collectors.toMap(
                        Map.Entry::getValue, name -> name.getKey().substring(1))));
        comparison = new StreamComparison(normal, differences);
    }

    /** Replaces text in all later requests. */
    void substitute(String recorded, String replacement) {
        ours.put(recorded, replacement);
    }

    /** Waits until the stream that an exchange opened has this many events. */
    void awaitEvents(Exchange opened, int count) {
        var stream = Objects.requireNonNull(streams.get(opened));
        if (stream.await(() -> Optional.of(true).filter(done -> stream.events().size() >= count))
                .isEmpty()) {
            throw new AssertionError("Expected %d events, but got %s".formatted(count, stream.events()));
        }
    }

    void run(List<Exchange> exchanges) {
        run(exchanges, Map.of());
    }

    /** @param faults by the number of the request before which they happen */
    void run(List<Exchange> exchanges, Map<Integer, Consumer<ReplayedCluster>> faults) {
        for (int i = 0; i < exchanges.size(); i++) {
            var exchange = exchanges.get(i);
            faults.getOrDefault(exchange.number(), none -> {}).accept(cluster);
            var body = exchange.request().text();
            if (body.contains("\"type\":\"SUPPRESS\"") && i + 1 < exchanges.size()) {
                translated(exchanges.get(i + 1).request().text()); // an offer that it has already comes no more
            } else if (exchange.opensStream()) {
                awaitFailedOverStreams();
            } else if (body.contains("\"type\":\"TEARDOWN\"")) {
                streams.forEach((opened, stream) -> {
                    var streamId = opened.answer().header("mesos-stream-id");
                    if (!streamId.isEmpty()
                            && streamId.equals(exchange.request().header("mesos-stream-id"))) {
                        comparison.awaitAll(opened, stream);
                    }
                });
            }
            exchange(exchange);
            if (body.contains("\"type\":\"RECONCILE_OPERATIONS\"")) {
                awaitReconciliation(Recording.json(body));
            }
        }
    }

    /** A 202 only means that a call is queued. The answer on the stream shows that the earlier calls have taken effect. */
    private void awaitReconciliation(JsonNode call) {
        var stream = List.copyOf(streams.values()).getLast();
        reconciledOperations += call.at("/reconcile_operations/operations").size();
        stream.await(() -> Optional.of(stream.events().stream()
                        .map(event -> event.at("/update_operation_status/status/message"))
                        .filter(message -> message.asText().startsWith("Reconciliation"))
                        .count())
                .filter(answers -> answers >= reconciledOperations));
    }

    /** Lets a stream that a failover closes receive its recorded updates first. */
    private void awaitFailedOverStreams() {
        streams.forEach((opened, stream) -> {
            if (opened.events().getLast().at("/error/message").asText().equals("Framework failed over")) {
                var updates = opened.events().stream()
                        .filter(event -> event.has("update"))
                        .map(StreamComparison::what)
                        .toList();
                stream.await(() -> Optional.of(true)
                        .filter(done -> stream.events().stream()
                                .map(StreamComparison::what)
                                .toList()
                                .containsAll(updates)));
            }
        });
    }

    /** Recorded masters had ports that end in 0, and their agents the next ones. */
    private URI asked(Exchange exchange) {
        var host = exchange.request().header("host");
        int agent = host.charAt(host.length() - 1) - '1';
        var path = translated(exchange.path());
        return agent < 0
                ? cluster.master().resolve(cluster.allowingPartialState(path))
                : cluster.agents().get(agent).resolve(path);
    }

    private void exchange(Exchange exchange) {
        if (exchange.path().endsWith("/executor")) {
            // An executor chooses the UUIDs of its statuses.
            STATUS.matcher(exchange.request().text()).results().forEach(uuid -> ours.put(uuid.group(1), uuid.group(1)));
        }
        var encoding = encoding(exchange.request().header("content-type"));
        var body = body(exchange, encoding);
        if (new String(body, StandardCharsets.ISO_8859_1).contains("\"uuid\":\"\"")) {
            return; // nobody acknowledges what was never said, which is a difference of the stream
        }
        if (encoding == Encoding.JSON && exchange.request().text().contains("\"type\":\"ACKNOWLEDGE\"")) {
            acknowledged.add(Recording.json(new String(body, StandardCharsets.UTF_8))
                    .findPath("uuid")
                    .asText());
        }
        var request = HttpRequest.newBuilder(asked(exchange))
                .timeout(Duration.ofSeconds(60))
                .method(exchange.method(), HttpRequest.BodyPublishers.ofByteArray(body));
        exchange.request().headers().forEach((name, value) -> {
            if (SENT.contains(name)) {
                request.header(name, translated(value));
            }
        });
        try {
            var answer = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            if (exchange.opensStream() && answer.statusCode() == 200) {
                opened(exchange, answer);
            } else {
                compare(exchange, answer);
            }
        } catch (IOException e) {
            differences.differs(exchange.place(), "~", "No answer: " + e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static Encoding encoding(String contentType) {
        return contentType.contains("protobuf") ? Encoding.PROTOBUF : Encoding.JSON;
    }

    private byte[] body(Exchange exchange, Encoding encoding) {
        var recorded = exchange.request().body();
        if (encoding == Encoding.JSON) {
            return translated(exchange.request().text()).getBytes(StandardCharsets.UTF_8);
        }
        try {
            var schema = Schema.mesosV1().message("scheduler.Call");
            var json = translated(CODEC.decode(encoding, recorded, schema).toString());
            return CODEC.encode(encoding, CODEC.decode(Encoding.JSON, json.getBytes(StandardCharsets.UTF_8), schema));
        } catch (WireException notEvenSent) {
            return recorded;
        }
    }

    private String translated(String text) {
        for (var offer : OFFER.matcher(text)
                .results()
                .map(found -> found.group())
                .distinct()
                .toList()) {
            ours.computeIfAbsent(offer, this::offer);
        }
        for (var status :
                STATUS.matcher(text).results().map(found -> found.group(1)).toList()) {
            ours.computeIfAbsent(status, this::status);
        }
        var said = text;
        // The first ten offers have names with which others begin.
        var longestFirst = ours.entrySet().stream()
                .sorted(Comparator.comparingInt(name -> -name.getKey().length()))
                .toList();
        for (var name : longestFirst) {
            said = AGENT.matcher(name.getKey()).matches()
                    ? said.replaceAll("[0-9a-f-]{36}" + name.getKey(), name.getValue())
                    : said.replace(name.getKey(), name.getValue());
        }
        return said;
    }

    /** One that the recorded master never made stays as it is. */
    private String offer(String recorded) {
        for (var stream : streams.entrySet()) {
            for (var event : stream.getKey().events()) {
                for (var offer : event.path("offers").path("offers")) {
                    if (ReplayedStream.id(offer, "id").equals(recorded)) {
                        var agent = translated(ReplayedStream.id(offer, "agent_id"));
                        return stream.getValue()
                                .await(() ->
                                        stream.getValue().takeOffer(agent).or(() -> givenUp(stream.getValue(), agent)))
                                .orElse(recorded);
                    }
                }
            }
        }
        return recorded;
    }

    /** Nothing yet: it is offered anew. */
    private Optional<String> givenUp(ReplayedStream wanting, String agent) {
        for (var other : streams.entrySet()) {
            if (other.getValue() != wanting) {
                other.getValue().takeOffer(agent).ifPresent(offer -> decline(other.getKey(), offer));
            }
        }
        return Optional.empty();
    }

    private void decline(Exchange opened, String offer) {
        call(
                opened,
                "\"type\":\"DECLINE\",\"decline\":{\"offer_ids\":[{\"value\":\"%s\"}],\"filters\":{\"refuse_seconds\":1}}"
                        .formatted(offer));
    }

    /** An agent that was away says again what it did not hear the answer to. */
    private void saidAgain(Exchange opened, JsonNode status) {
        if (acknowledged.contains(status.path("uuid").asText())) {
            acknowledge(opened, status);
        }
    }

    /** A task's next status comes once the one before is acknowledged, which nobody recorded for these. */
    private void acknowledgeSurplus(Exchange opened, ReplayedStream stream) {
        for (var event : StreamComparison.surplus(opened, stream)) {
            var status = event.path("update").path("status");
            if (status.has("uuid") && acknowledged.add(status.path("uuid").asText())) {
                acknowledge(opened, status);
            }
        }
    }

    private void acknowledge(Exchange opened, JsonNode status) {
        call(
                opened,
                "\"type\":\"ACKNOWLEDGE\",\"acknowledge\":{\"agent_id\":%s,\"task_id\":%s,\"uuid\":%s}"
                        .formatted(status.path("agent_id"), status.path("task_id"), status.path("uuid")));
    }

    /** What the recording does not have. */
    private void call(Exchange opened, String call) {
        var framework = ReplayedStream.id(opened.events().getFirst().path("subscribed"), "framework_id");
        var request = HttpRequest.newBuilder(cluster.master().resolve(opened.path()))
                .header("content-type", "application/json")
                .header("mesos-stream-id", ours.get(opened.answer().header("mesos-stream-id")))
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"framework_id\":{\"value\":\"%s\"},%s}".formatted(ours.get(framework), call)));
        try {
            http.send(request.build(), HttpResponse.BodyHandlers.discarding());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private String status(String recorded) {
        // Said again on a newer stream, it is answered there.
        for (var stream : List.copyOf(streams.entrySet()).reversed()) {
            var events = stream.getKey().events();
            for (int i = 0; i < events.size(); i++) {
                if (uuid(events.get(i)).equals(recorded)) {
                    var wanted = what(events.get(i));
                    var later = events.subList(i + 1, events.size()).stream()
                            .filter(event -> about(what(event)).equals(about(wanted)))
                            .map(StreamComparison::what)
                            .toList();
                    var earlier = events.subList(0, i).stream()
                            .map(StreamComparison::what)
                            .toList();
                    int before = Collections.frequency(earlier, wanted);
                    return stream.getValue()
                            .await(() -> {
                                acknowledgeSurplus(stream.getKey(), stream.getValue());
                                return uuid(
                                        stream.getValue().events().stream()
                                                .filter(event ->
                                                        what(event).equals(wanted) || !earlier.contains(what(event)))
                                                .toList(),
                                        wanted,
                                        before,
                                        later);
                            })
                            .orElse(recorded);
                }
            }
        }
        return recorded;
    }

    /** Those of operations stand in a message of their own. */
    private static String uuid(JsonNode event) {
        var uuid = event.findPath("status").path("uuid");
        return uuid.isObject() ? uuid.path("value").asText() : uuid.asText();
    }

    /**
     * Of that status; an empty one if what came after it has come without it.
     *
     * @param before so many of its like, each said once or more, come before it: results of checks, for instance
     */
    private static Optional<String> uuid(List<JsonNode> heard, String wanted, int before, List<String> later) {
        var like = new HashSet<String>();
        for (var event : heard) {
            if (what(event).equals(wanted)) {
                like.add(uuid(event));
                if (like.size() > before) {
                    return Optional.of(uuid(event));
                }
                continue;
            }
            boolean over = about(what(event)).equals(about(wanted))
                    && OVER.contains(event.findPath("state").asText());
            if (over || later.contains(what(event))) {
                return Optional.of("");
            }
        }
        return Optional.empty();
    }

    private void opened(Exchange exchange, HttpResponse<InputStream> answer) {
        var api = Stream.of("scheduler", "executor")
                .filter(exchange.path()::contains)
                .findFirst()
                .orElse("master");
        var stream = new ReplayedStream(
                answer.body(),
                encoding(answer.headers().firstValue("content-type").orElse("")),
                Schema.mesosV1().message(api + ".Event"),
                status -> saidAgain(exchange, status));
        streams.put(exchange, stream);
        var streamId = exchange.answer().header("mesos-stream-id");
        if (!streamId.isEmpty()) {
            ours.put(streamId, answer.headers().firstValue("mesos-stream-id").orElse(""));
        }
        var recordedId = ReplayedStream.id(exchange.events().getFirst().path("subscribed"), "framework_id");
        if (!recordedId.isEmpty()) {
            stream.await(() -> stream.events().stream().findFirst())
                    .ifPresent(
                            first -> ours.put(recordedId, ReplayedStream.id(first.path("subscribed"), "framework_id")));
        }
        differences.compare(
                exchange.place(), head(exchange.status(), exchange.answer().headers()), head(answer));
    }

    private String head(HttpResponse<?> answer) {
        var headers = new TreeMap<String, String>();
        answer.headers().map().forEach((name, values) -> headers.put(name.toLowerCase(), values.getFirst()));
        return head(answer.statusCode(), headers);
    }

    private String head(int status, Map<String, String> headers) {
        var head = new StringBuilder().append(status);
        COMPARED.stream()
                .filter(headers::containsKey)
                .forEach(name -> head.append(' ').append(name).append(": ").append(headers.get(name)));
        return normal.of(head.toString());
    }

    private void compare(Exchange exchange, HttpResponse<InputStream> answer) throws IOException {
        var said = new String(answer.body().readAllBytes(), StandardCharsets.UTF_8);
        differences.compare(
                exchange.place(), head(exchange.status(), exchange.answer().headers()), head(answer));
        differences.compare(exchange.place(), normal.of(exchange.answer().text()), normal.of(said));
    }

    void compareStreams() {
        streams.forEach(comparison::compare);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
