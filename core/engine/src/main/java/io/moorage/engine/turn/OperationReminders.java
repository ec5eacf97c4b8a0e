package io.moorage.engine.turn;

import io.moorage.api.FrameworkId;
import io.moorage.api.OperationId;
import io.moorage.engine.command.Deadline;
import io.moorage.engine.state.Decided;
import io.moorage.link.LinkProtocol;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * When frameworks are told again of operations whose status they have not acknowledged: after 10 s, and each time after twice as long, up
 * to 10 minutes, as Mesos' agents do.
 */
final class OperationReminders {

    private final Map<Deadline.OperationStatusAgain, Reminder> reminders = new HashMap<>();
    private final TreeMap<Reminder, Deadline.OperationStatusAgain> byTime = new TreeMap<>();
    private long order;

    private record Reminder(Instant at, long order, Duration pause) implements Comparable<Reminder> {
        @Override
        public int compareTo(Reminder other) {
            int byTime = at.compareTo(other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    OperationReminders(Decided decided) {
        decided.frameworks()
                .values()
                .forEach(framework -> framework
                        .operations()
                        .forEach(operation ->
                                finished(framework.id(), operation.status().operationId(), operation.at())));
    }

    void finished(FrameworkId frameworkId, OperationId operationId, Instant at) {
        acknowledged(frameworkId, operationId);
        remind(new Deadline.OperationStatusAgain(frameworkId, operationId), at, LinkProtocol.RESEND.first());
    }

    private void remind(Deadline.OperationStatusAgain again, Instant from, Duration pause) {
        var reminder = new Reminder(from.plus(pause), order++, pause);
        reminders.put(again, reminder);
        byTime.put(reminder, again);
    }

    void acknowledged(FrameworkId frameworkId, OperationId operationId) {
        var reminder = reminders.remove(new Deadline.OperationStatusAgain(frameworkId, operationId));
        if (reminder != null) {
            byTime.remove(reminder);
        }
    }

    void tornDown(FrameworkId frameworkId) {
        reminders.keySet().stream()
                .filter(again -> again.frameworkId().equals(frameworkId))
                .toList()
                .forEach(again -> acknowledged(frameworkId, again.operationId()));
    }

    void move(UnaryOperator<Instant> change) {
        reminders.replaceAll((again, old) -> new Reminder(change.apply(old.at()), old.order(), old.pause()));
        byTime.clear();
        reminders.forEach((again, reminder) -> byTime.put(reminder, again));
    }

    Optional<Instant> next() {
        return byTime.isEmpty()
                ? Optional.empty()
                : Optional.of(byTime.firstKey().at());
    }

    List<Deadline> due(Instant now) {
        var due = new ArrayList<Deadline>();
        while (!byTime.isEmpty() && !byTime.firstKey().at().isAfter(now)) {
            var first = byTime.pollFirstEntry();
            due.add(first.getValue());
            remind(
                    first.getValue(),
                    now,
                    LinkProtocol.RESEND.after(first.getKey().pause()));
        }
        return due;
    }
}
