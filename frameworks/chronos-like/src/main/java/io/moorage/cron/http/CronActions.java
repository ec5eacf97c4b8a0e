package io.moorage.cron.http;

import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.RunInput;
import io.moorage.framework.http.Routes;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Action.Result;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.RejectedException;
import java.util.List;
import java.util.Optional;

/** The actions of schedules. */
record CronActions(CronEngine engine) {
    List<Action> all() {
        return List.of(
                Action.kill((change, arguments) -> done(
                                engine.commands()
                                        .kill(change.turn(), job(change.id()).name()),
                                "Stopping the runs of %1$s; its schedule stays active. To suspend it: moor pause %1$s",
                                change))
                        .describedAs("Stop the active runs, and cancel the waiting ones. The schedule continues."),
                Action.pause((change, arguments) -> suspend(change, true))
                        .describedAs("Skip scheduled runs. An active run continues.")
                        .unavailableWhen((turn, id) -> Optional.of(job(id))
                                .filter(Job::disabled)
                                .map(job -> job.finished() ? "its schedule has ended" : "it is already paused")),
                Action.resume((change, arguments) -> suspend(change, false))
                        .describedAs("Continue with the next scheduled run.")
                        .unavailableWhen(
                                (turn, id) -> Optional.of("it is not paused").filter(any -> !job(id).suspended())),
                Action.of("run", "Run it once, now.", this::run)
                        .withParameters(
                                Field.text("arguments", RunInput.LENGTH_MAX, "Text to append to the command."),
                                Field.text("parameters", "Environment variables for this run.")
                                        .map("NAME", RunInput.PARAMETERS_MAX)),
                Action.of("backfill", "Run the past slots between two dates or times, both inclusive.", this::backfill)
                        .withParameters(
                                Field.text("from", "The first date or time, such as 2026-03-01.")
                                        .required(),
                                Field.text("to", "The last date or time.").required()),
                Action.of(
                        "cancel-backfill", "Cancel the backfill runs that have not launched.", (change, arguments) -> {
                            engine.commands().cancelBackfills(job(change.id()));
                            return Result.done("Cancelled the backfills of %s.".formatted(change.id()));
                        }));
    }

    private Result suspend(Change change, boolean suspended) {
        var job = job(change.id());
        var changed =
                suspended ? job.definition().asDisabled() : job.definition().asEnabled();
        return done(
                engine.commands().put(change.turn(), changed, job.progress().counters()),
                suspended ? "Paused %s. Its runs are skipped until 'moor resume'." : "Resumed %s.",
                change);
    }

    private Result run(Change change, Values arguments) {
        var input = new RunInput(arguments.optionalText("arguments").orElse(""), arguments.textByName("parameters"));
        var name = job(change.id()).name();
        var refusal = Routes.inKind(() -> new RunRoutes(engine).runNow(change.turn(), name, input));
        return done(refusal, "Started a run of %s.", change);
    }

    private Result backfill(Change change, Values arguments) {
        var times = new Cursor(arguments.json(), new Problems(Dialect.NATIVE));
        var backfill = Routes.inKind(() -> new RunRoutes(engine).startBackfill(change.turn(), job(change.id()), times));
        return Result.done("Running %d of the past slots of %s.".formatted(backfill.count(), change.id()))
                .withOutput(JobJson.write(backfill).put("slots", backfill.count()));
    }

    private static Result done(Optional<String> refusal, String message, Change change) {
        if (refusal.isPresent()) {
            throw new RejectedException(409, refusal.get());
        }
        return Result.done(message.formatted(change.id()));
    }

    private Job job(String id) {
        return engine.state().job(JobName.parse(id).orElseThrow()).orElseThrow();
    }
}
