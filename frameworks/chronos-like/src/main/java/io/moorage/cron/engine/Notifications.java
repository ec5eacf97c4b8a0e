package io.moorage.cron.engine;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.WebhookGrant;
import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.HistoryEntry.Outcome;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Webhook;
import io.moorage.cron.model.Webhook.Event;
import io.moorage.framework.model.Timestamps;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.notify.Observation;
import io.moorage.workload.notify.Observation.Condition;
import io.moorage.workload.notify.WebhookOutbox;
import io.moorage.workload.spec.NotifySpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides when a job's webhook is called. Lateness is reported once, until a run launches on time again. */
final class Notifications {
    /** The default events of {@code notify}. A message after every successful run would hide the others. */
    static final Set<NotifySpec.Event> DEFAULT_EVENTS =
            Set.of(NotifySpec.Event.FAILURE, NotifySpec.Event.WAITING, NotifySpec.Event.RECOVERY);

    private static final int LATE_PER_TURN_MAX = 200;

    private final CronState state;

    Notifications(CronState state) {
        this.state = state;
    }

    /** Handles the last attempt of a run. The log of the task explains a failure. */
    void finished(Turn turn, JobName name, Ended last, Optional<TaskId> task) {
        if (last.outcome() == Outcome.SUCCEEDED) {
            state.notifier().finished(turn, name.value(), Observation.of(Condition.SUCCEEDED));
            if (setAlert(name, Event.FAILURE, false)) {
                send(turn, name, Event.RECOVERY, "succeeded again.", details(last));
            }
        } else if (last.outcome() != Outcome.KILLED) {
            state.notifier().finished(turn, name.value(), new Observation(Condition.FAILED, last.message(), task));
            setAlert(name, Event.FAILURE, true);
            send(turn, name, Event.FAILURE, "failed. " + last.message(), details(last));
        }
    }

    void late(Turn turn, JobName name, Instant due, String cause) {
        if (setAlert(name, Event.LATE, true)) {
            send(turn, name, Event.LATE, "is late. " + cause, JsonText.object().put("due", Timestamps.print(due)));
        }
    }

    void launched(Turn turn, Run run) {
        var webhook = webhook(run.job());
        if (webhook.isEmpty() || !canBeLate(run)) {
            return;
        }
        if (turn.now().isBefore(run.due().plus(webhook.get().lateAfter()))) {
            setAlert(run.job(), Event.LATE, false);
        } else {
            notLaunched(turn, run);
        }
    }

    /** Returns the time at which to report that one of the waiting runs is late. */
    static Optional<Instant> lateAt(Job job, List<Run> waiting) {
        return job.policy()
                .webhook()
                .filter(webhook -> !job.progress().alerts().contains(Event.LATE))
                .flatMap(webhook -> oldest(waiting).map(run -> run.due().plus(webhook.lateAfter())));
    }

    /** Reports the runs that have become late. */
    void settle(Turn turn) {
        var due = state.lateness().due(turn.now());
        for (int count = 0; count < LATE_PER_TURN_MAX && due.isPresent(); count++) {
            notLaunched(turn, oldest(state.runs(due.get())).orElseThrow());
            due = state.lateness().due(turn.now());
        }
    }

    /** Returns where the stored messages of a job's webhook go now. */
    Optional<WebhookOutbox.Destination> destination(String name) {
        return JobName.parse(name)
                .toOptional()
                .flatMap(state::job)
                .flatMap(job -> job.policy()
                        .webhook()
                        .map(webhook -> new WebhookOutbox.Destination(
                                webhook.url(), new WebhookGrant(job.definition().role(), Optional.empty(), true))));
    }

    private Optional<Webhook> webhook(JobName name) {
        return state.job(name).flatMap(job -> job.policy().webhook());
    }

    private void notLaunched(Turn turn, Run run) {
        late(turn, run.job(), run.due(), "The run did not launch in time.");
    }

    private static Optional<Run> oldest(List<Run> waiting) {
        return waiting.stream().filter(Notifications::canBeLate).min(Comparator.comparing(Run::due));
    }

    private static boolean canBeLate(Run run) {
        return run.first() && !run.backfill();
    }

    /** Returns whether the condition changed. Only a job with a webhook can raise one. */
    private boolean setAlert(JobName name, Event event, boolean raised) {
        var job = state.job(name).orElseThrow();
        var alerts = new HashSet<>(job.progress().alerts());
        boolean changed = raised ? job.policy().webhook().isPresent() && alerts.add(event) : alerts.remove(event);
        if (changed) {
            state.update(name, progress -> progress.alerts(alerts));
        }
        return changed;
    }

    private static ObjectNode details(Ended last) {
        return JsonText.object()
                .put("due", Timestamps.print(last.due()))
                .put("outcome", last.outcome().name())
                .put("taskId", last.task().taskId().value())
                .put("attempt", last.attempt());
    }

    private void send(Turn turn, JobName name, Event event, String text, ObjectNode details) {
        if (webhook(name).filter(webhook -> webhook.events().contains(event)).isPresent()) {
            var body = JsonText.object()
                    .put("id", turn.entropy().uuid())
                    .put("event", event.label())
                    .put("job", name.value())
                    .put("time", Timestamps.print(turn.now()))
                    .put("text", "Job '%s' %s".formatted(name, text).strip());
            body.setAll(details);
            var role = state.job(name).orElseThrow().definition().role();
            state.outbox().add(name.value(), role, Optional.empty(), JsonText.print(body), turn.now());
        }
    }
}
