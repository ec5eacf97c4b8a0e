package io.moorage.workload.format.bundled;

import io.moorage.workload.format.Field;
import io.moorage.workload.json.Cursor;
import java.util.List;

/** The field {@code schedule} of jobs and workflows. */
final class ScheduleField {
    static final Field FIELD = Field.object(
                    "schedule",
                    "When to run. Without it, the work runs once, at once. Each run gets its time in MOORAGE_RUN_TIME, in milliseconds since 1970.",
                    Field.text(
                                    "at",
                                    256,
                                    "A cron expression such as '0 3 * * *' or @daily, or an ISO 8601 interval such as R/2030-01-01T00:00:00Z/PT1H.")
                            .formerly("cron"),
                    Field.text(
                                    "after",
                                    Cursor.NAME_LENGTH_MAX,
                                    "Instead of 'at', the IDs of other scheduled work. A run starts whenever all of them have succeeded.")
                            .list(128)
                            .formerly("parents"),
                    Field.text(
                                    "timeZone",
                                    Cursor.NAME_LENGTH_MAX,
                                    "The time zone of 'at', such as Europe/Berlin. If omitted, it is UTC or that of an interval's start.")
                            .formerly("scheduleTimeZone", "timezone"),
                    Field.choice(
                                    "overlap",
                                    List.of("forbid", "queue", "replace", "allow"),
                                    "What happens if the previous run is still active: the new run is skipped, waits, kills it, or runs beside it.")
                            .byDefault("forbid")
                            .formerly("concurrent", "concurrencyPolicy"),
                    Field.choice(
                                    "missedRuns",
                                    List.of("skip", "latest", "all"),
                                    "Which runs start after an outage: those within 'startWithin', only the latest, or all.")
                            .byDefault("skip"),
                    Field.duration("startWithin", 0, "How late a run can become due before it counts as missed.")
                            .byDefault("1m")
                            .formerly("epsilon", "startingDeadlineSeconds"),
                    Field.flag("suspended", "Whether runs start only by hand.").formerly("disabled", "suspend"),
                    Field.flag(
                                    "ignoreFailure",
                                    "Whether work that is scheduled after this one also runs when this one has failed.")
                            .formerly("softError"))
            .shortFor("at")
            .formerly("cron", "parents", "scheduleTimeZone", "epsilon", "disabled", "softError", "concurrent");

    private ScheduleField() {}
}
