package io.moorage.cli.events;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Words;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The master's list of recent changes. Unlike the event stream, it has a time for each. */
public final class ChangeHistory {
    private static final String PATH = "/moorage/v1/lists/changes?limit=500";

    private final MasterClient master;

    /** The times of each message, the newest first. */
    private final Map<String, Map<String, Deque<Instant>>> times = new HashMap<>();

    public ChangeHistory(MasterClient master) {
        this.master = master;
    }

    /** Returns the latest changes, the oldest first. */
    public List<EventLine> lines() {
        return read("").reversed();
    }

    /** Returns the time of a change. Repeated calls return the times of earlier changes with the same message. */
    Optional<Instant> takeLatestTime(Notice notice) {
        var byMessage = times.computeIfAbsent(notice.type(), this::timesByMessage);
        return Optional.ofNullable(byMessage.get(notice.message())).map(Deque::poll);
    }

    private Map<String, Deque<Instant>> timesByMessage(String type) {
        var byMessage = new HashMap<String, Deque<Instant>>();
        for (var line : read("&type=" + MasterClient.query(type))) {
            byMessage
                    .computeIfAbsent(line.notice().message(), message -> new ArrayDeque<>())
                    .add(line.at());
        }
        return byMessage;
    }

    private List<EventLine> read(String filter) {
        return Json.elements(master.get(PATH + filter).json().path("items")).stream()
                .flatMap(item -> line(item).stream())
                .toList();
    }

    /** Returns the latest changes of {@code KIND:ID} and its children, the oldest first. */
    List<JsonNode> ofOwner(String owner) {
        return Json.elements(master.get(PATH + "&owner=" + MasterClient.query(owner))
                        .orFail(
                                "Cannot list the events of '%s'.".formatted(owner),
                                "List the workloads with 'moor ps'.")
                        .json()
                        .path("items"))
                .reversed();
    }

    static Optional<EventLine> line(JsonNode item) {
        return Words.instant(item.path("at").asText()).map(at -> new EventLine(at, false, Notice.of(item)));
    }
}
