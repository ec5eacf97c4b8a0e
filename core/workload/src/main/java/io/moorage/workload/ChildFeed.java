package io.moorage.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.child.ChildChanges;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.child.ChildReport;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.RecordMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The latest reports of the children of one kind that one operator watches. The operator keeps a poll open, which is answered in
 * the turn in which a child changes. Nothing is stored: after a restart of either side, the operator names its children again.
 */
final class ChildFeed {
    /** Well below the time in which a scheduler must respond. */
    private static final Duration HOLD = Duration.ofSeconds(10);

    private static final int READS_PER_TURN = 50;
    private static final int PAGE_BYTES = 256 * 1024;

    /** The pause after reading a child and each of its instances, so that a burst of changes is read once. */
    private static final Duration PAUSE_PER_CHILD = Duration.ofMillis(2);

    private static final Duration PAUSE_PER_INSTANCE = Duration.ofNanos(100_000);

    private final String name;
    private final ChildReader reader;
    private final RecordMapper mapper;
    private final Map<String, Entry> entries = new HashMap<>();
    private final NavigableMap<Long, ChildReport> byPosition = new TreeMap<>();
    private final Set<String> changed = new LinkedHashSet<>();
    private Optional<Poll> poll = Optional.empty();
    private Instant readAt = Instant.MIN;
    private long position;

    private record Entry(long position, ChildReport report) {}

    private record Poll(RequestId request, long after, Instant until) {}

    ChildFeed(String name, ChildReader reader, RecordMapper mapper) {
        this.name = name;
        this.reader = reader;
        this.mapper = mapper;
    }

    void handle(Turn turn, RequestId request, ChildMessage message) {
        if (message.type() == ChildMessage.Type.WATCH) {
            message.children().forEach(id -> put(read(turn, id)));
            respond(turn, request, position, List.of());
        } else if (message.body().path("feed").asText().equals(name)) {
            poll.ifPresent(old -> respond(turn, old.request(), old.after(), List.of()));
            long after = message.body().path("after").asLong();
            poll = Optional.of(new Poll(request, after, turn.now().plus(HOLD)));
            forgetAbsent(after);
        } else {
            respond(turn, request, 0, List.of());
        }
    }

    void changed(Collection<String> ids) {
        ids.stream().map(ChildMessage::relative).filter(entries::containsKey).forEach(changed::add);
    }

    /** Returns the report of a watched child that has not changed since it was read. */
    Optional<ChildReport> unchanged(String id) {
        return last(id).filter(any -> !changed.contains(id));
    }

    void allChanged() {
        byPosition.values().forEach(report -> changed.add(report.id()));
    }

    /** Returns when to call it again, or {@link Instant#MAX}. Without an open poll, no child is read. */
    Instant settle(Turn turn) {
        if (poll.isEmpty()) {
            return Instant.MAX;
        }
        var open = poll.get();
        if (!changed.isEmpty() && !turn.now().isBefore(readAt)) {
            readChanged(turn);
        }
        boolean expired = !turn.now().isBefore(open.until());
        if (!expired && byPosition.higherKey(open.after()) == null) {
            return changed.isEmpty() || readAt.isAfter(open.until()) ? open.until() : readAt;
        }
        if (expired) {
            // The reasons why a child waits also change with time alone.
            byPosition.values().stream()
                    .filter(report -> !report.report().path("state").asText().matches("READY|SUCCEEDED"))
                    .forEach(report -> changed.add(report.id()));
        }
        poll = Optional.empty();
        respondWithPage(turn, open);
        return Instant.MAX;
    }

    private void readChanged(Turn turn) {
        var pause = Duration.ZERO;
        for (var id : changed.stream().limit(READS_PER_TURN).toList()) {
            changed.remove(id);
            var report = read(turn, id);
            if (!last(id).equals(Optional.of(report))) {
                put(report);
            }
            pause = pause.plus(PAUSE_PER_CHILD)
                    .plus(PAUSE_PER_INSTANCE.multipliedBy(report.instances().size()));
        }
        readAt = turn.now().plusMillis(pause.toMillis());
    }

    private ChildReport read(Turn turn, String id) {
        var report = reader.read(turn, id);
        return last(id).filter(
                        last -> last.owner().isPresent() && report.owner().isEmpty())
                .flatMap(last -> reader.stopping(turn, last))
                .orElse(report);
    }

    private Optional<ChildReport> last(String id) {
        return Optional.ofNullable(entries.get(id)).map(Entry::report);
    }

    private void put(ChildReport report) {
        var old = entries.put(report.id(), new Entry(++position, report));
        if (old != null) {
            byPosition.remove(old.position());
        }
        byPosition.put(position, report);
    }

    /** An operator watches a child again after it has submitted it. */
    private void forgetAbsent(long received) {
        byPosition.headMap(received, true).values().removeIf(report -> {
            if (report.owner().isEmpty()) {
                entries.remove(report.id());
                changed.remove(report.id());
            }
            return report.owner().isEmpty();
        });
    }

    private void respondWithPage(Turn turn, Poll open) {
        var reports = new ArrayList<JsonNode>();
        long last = open.after();
        int bytes = 0;
        for (var entry : byPosition.tailMap(open.after(), false).entrySet()) {
            if (bytes >= PAGE_BYTES) {
                break;
            }
            reports.add(mapper.write(entry.getValue()));
            bytes += JsonText.print(reports.getLast()).length();
            last = entry.getKey();
        }
        respond(turn, open.request(), last, reports);
    }

    private void respond(Turn turn, RequestId request, long last, List<JsonNode> reports) {
        turn.call(new SchedulerCall.Respond(
                request, Answer.json(200, mapper.write(new ChildChanges(name, last, reports)))));
    }
}
