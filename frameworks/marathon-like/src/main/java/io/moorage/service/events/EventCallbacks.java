package io.moorage.service.events;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StoredJson;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The URLs of {@code /v2/eventSubscriptions}. Each receives the events in order, with one attempt per event. */
final class EventCallbacks {
    static final String KEY = "event-callbacks";
    private static final int URLS_MAX = 32;
    private static final Pattern HTTP_URL = Pattern.compile("https?://\\p{Graph}{1,2000}");
    private static final System.Logger LOG = System.getLogger(EventCallbacks.class.getName());

    private final EventLog log;
    private final Map<String, Long> lastSentByUrl = new TreeMap<>();
    private final Map<String, String> urlByRequest = new HashMap<>();
    private final Set<String> failing = new HashSet<>();
    private long requests;

    EventCallbacks(EventLog log, Map<String, Blob> stored) {
        this.log = log;
        var reader = new StateReader(
                1,
                (key, why) -> LOG.log(
                        System.Logger.Level.WARNING, "Cannot read the event callbacks: {0}. Subscribe again.", why));
        Optional.ofNullable(stored.get(KEY))
                .ifPresent(value -> reader.readJson(
                        Map.of(KEY, value),
                        (key, json) -> json.path("callbackUrls").forEach(url -> lastSentByUrl.put(url.asText(), 0L))));
    }

    Response handle(Turn turn, Call call) {
        if (turn.caller().confined()) {
            return Answer.message(403, "Callbacks receive the events of all roles. Use /v2/events instead.");
        }
        return switch (call.method()) {
            case "GET" -> Answer.json(200, withUrls(JsonText.object()));
            case "POST", "DELETE" -> change(turn, call, call.method().equals("POST"));
            default -> Answer.message(405, "Use GET, POST or DELETE.");
        };
    }

    private Response change(Turn turn, Call call, boolean subscribe) {
        var url = call.parameter("callbackUrl").orElse("");
        if (!HTTP_URL.matcher(url).matches()) {
            return Answer.message(422, "The parameter callbackUrl must be an HTTP or HTTPS URL.");
        }
        if (!subscribe) {
            lastSentByUrl.remove(url);
            failing.remove(url);
        } else if (lastSentByUrl.size() < URLS_MAX || lastSentByUrl.containsKey(url)) {
            lastSentByUrl.putIfAbsent(url, log.published());
        } else {
            return Answer.message(422, "Too many callbacks (limit %d). Delete one first.".formatted(URLS_MAX));
        }
        turn.call(new SchedulerCall.Put(KEY, Blob.utf8(JsonText.print(withUrls(StoredJson.begin(1))))));
        return Answer.json(
                200,
                log.add(subscribe ? "subscribe_event" : "unsubscribe_event", List.of())
                        .put("clientIp", EventBus.clientAddress(call.request()))
                        .put("callbackUrl", url));
    }

    /** Sends the next event to each URL that has no request in flight. */
    void send(Turn turn) {
        long chars = 0;
        for (var callback : lastSentByUrl.entrySet()) {
            var next = log.after(callback.getValue()).iterator();
            if (next.hasNext() && !urlByRequest.containsValue(callback.getKey()) && chars < IoCall.BODY_BYTES_MAX / 2) {
                var event = next.next();
                var id = "callback-" + requests++;
                chars += event.data().length();
                callback.setValue(event.number());
                urlByRequest.put(id, callback.getKey());
                turn.io(IoCall.SendHttp.postJson(id, callback.getKey(), event.data()));
            }
        }
    }

    void responded(String id) {
        failing.remove(urlByRequest.remove(id));
    }

    void failed(IoEvent.HttpFailed failure) {
        var url = urlByRequest.remove(failure.id());
        if (url != null && failing.add(url)) {
            LOG.log(System.Logger.Level.WARNING, "Cannot deliver events to a callback: {0}", failure.message());
        }
    }

    private ObjectNode withUrls(ObjectNode json) {
        lastSentByUrl.keySet().forEach(json.putArray("callbackUrls")::add);
        return json;
    }
}
