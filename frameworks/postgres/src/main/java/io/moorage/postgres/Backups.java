package io.moorage.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskToken;
import io.moorage.api.TokenScope;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Units;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.FieldInfo;
import io.moorage.workload.operator.Outcome;
import io.moorage.workload.operator.StoredWorkload;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The base backups and the archive of the log. The members' backup.sh keeps them, also while the operator does not run. */
public final class Backups {
    private static final String BACKUP = "backup";
    private static final String RESTORE = "restore";

    /** A minute's segment that is still there after this time is overdue. */
    private static final long STALLED_SECONDS = 120;

    static final List<Action> ACTIONS = List.of(
            Action.of(BACKUP, "Take a base backup now.", (change, arguments) -> Action.Result.running("")),
            Action.of(
                            RESTORE,
                            "Create another database from the backups.",
                            (change, arguments) -> Action.Result.running(""))
                    .withParameters(
                            Field.text("as", "The ID of the new database.").required(),
                            Field.text(
                                    "time",
                                    "Restore the commits before this second, such as 2027-01-31T12:00:00Z. By default, now.")));

    /** The field {@code backups}. */
    public record Policy(
            @FieldInfo(value = "The time between base backups.", byDefault = "1d", min = 600)
            Duration every,

            @FieldInfo(value = "How far back a restore can reach.", byDefault = "7d", min = 1)
            Duration keep) {}

    /** The field {@code restore}. */
    public record Restore(
            @FieldInfo("The ID of a database in the same role, which may have been removed.")
            String from,

            @FieldInfo("Restores the commits before this second, such as 2027-01-31T12:00:00Z. By default, all.")
            Optional<String> time) {
        public Restore {
            if (!from.matches("[a-z0-9][a-z0-9/-]{0,119}")) {
                throw new IllegalArgumentException("'restore.from' must be the ID of a database, such as shop/db.");
            }
            time = time.map(text -> second(text).toString());
        }
    }

    /**
     * The part of the status that belongs to backups.
     *
     * @param ends when the oldest and the newest base backup ended
     * @param request identifies the action {@code backup} while it runs
     * @param failure why the database cannot start from its copy
     */
    public record State(List<Instant> ends, String request, String alert, String failure) {
        static final State FIRST = new State(List.of(), "", "", "");
    }

    private Backups() {}

    private static Instant second(String text) {
        try {
            return Instant.parse(text).truncatedTo(ChronoUnit.SECONDS);
        } catch (DateTimeParseException invalid) {
            throw new IllegalArgumentException(
                    "the time '%.40s' is invalid. Write it with its zone, such as 2027-01-31T12:00:00Z."
                            .formatted(text));
        }
    }

    private static String directory(String id) {
        return TaskToken.storeDirectory(PostgresOperator.KIND, id);
    }

    /** Adds to the definition of the members' service. */
    static void configure(Postgres postgres, Context context, ObjectNode member) {
        member.put("token", TokenScope.ENGINE.word())
                .withObjectProperty("env")
                .put(TaskToken.STORE_VARIABLE, directory(context.id()))
                .put("BACKUP_EVERY", Long.toString(postgres.backups().every().toSeconds()))
                .put("BACKUP_KEEP", Long.toString(postgres.backups().keep().toSeconds()))
                .put(
                        "VOLUME_MIB",
                        Long.toString(Units.mib(postgres.size()).orElseThrow().longValue()))
                .put("RESTORE_SHARED", Environment.of(context.role()).isPresent() ? "yes" : "")
                .put(
                        "RESTORE_FROM",
                        postgres.restore()
                                .map(restore -> directory(restore.from()))
                                .orElse(""))
                .put(
                        "RESTORE_TIME",
                        postgres.restore()
                                .flatMap(Restore::time)
                                .map(time -> Long.toString(second(time).getEpochSecond()))
                                .orElse(""));
    }

    /** @param founding whether there has never been a primary */
    static State advance(Postgres postgres, Context context, State state, Members members, boolean founding) {
        var primary = members.primary().map(Report::instance);
        if (primary.isEmpty()) {
            context.report(BACKUP, Action.Result.failed("There is no primary now."));
            return new State(state.ends(), "", state.alert(), founding ? restore(postgres, members, context) : "");
        }
        var request = context.requested(BACKUP)
                .map(any -> state.request().isEmpty() ? context.now().toString() : state.request())
                .orElse("");
        var found = status(context, primary.get(), request);
        if (found.isEmpty()) {
            return new State(state.ends(), request, state.alert(), "");
        }
        var status = found.get();
        var error = status.path("error").asText();
        if (!request.isEmpty() && status.path("served").asText().equals(request)) {
            context.report(
                    BACKUP,
                    error.isEmpty()
                            ? Action.Result.done("The base backup is in the store.")
                            : Action.Result.failed(error));
        }
        var ends = status.path("ends")
                .valueStream()
                .map(end -> Instant.ofEpochSecond(end.asLong()))
                .toList();
        return new State(
                ends.isEmpty() ? state.ends() : ends, request, alert(status, ends, postgres, context.now()), "");
    }

    private static String alert(JsonNode status, List<Instant> ends, Postgres postgres, Instant now) {
        if (status.path("waitedSeconds").asLong() > STALLED_SECONDS) {
            return "The archive has stalled, so the log fills the volumes and a restore would lack it. "
                    + status.path("archiveError").asText();
        } else if (!status.path("error").asText().isEmpty()) {
            return "The base backup has failed. " + status.path("error").asText();
        } else if (!ends.isEmpty()
                && now.isAfter(ends.getLast().plus(postgres.backups().every().multipliedBy(2)))) {
            return "The last base backup is from %s, and its successor is overdue. See 'moor logs'."
                    .formatted(ends.getLast());
        }
        return status.path("unrestored").asBoolean()
                ? "The field 'restore' had no effect, because the volumes already had a database. Remove it, or restore under another ID."
                : "";
    }

    private static Optional<JsonNode> status(Context context, ChildInstance instance, String request) {
        return context.probe(
                        instance,
                        Duration.ofSeconds(request.isEmpty() ? 5 : 1),
                        MemberService.command("backup.sh", "status", request))
                .filter(Outcome::succeeded)
                .map(Outcome::json);
    }

    /**
     * Lets the members read the source, and returns why they cannot restore it. The source is in this role even if the submitter owns
     * others, because a preview's definition is written by whoever opened the pull request.
     */
    private static String restore(Postgres postgres, Members members, Context context) {
        var role = context.role().value();
        var shared = postgres.restore()
                .flatMap(restore -> context.call(
                        "POST",
                        IoCall.CallApi.PATH + "store/checkpoints/" + directory(context.id()),
                        Map.of("role", role),
                        JsonText.object().put("name", directory(restore.from())).put("role", role),
                        Duration.ofSeconds(30)));
        // Without backups in this role, an environment may still have been given a source.
        shared.filter(outcome -> !outcome.succeeded() && outcome.exitCode() != 404)
                .ifPresent(failed -> context.note(failed.error()));
        return members.reports().stream()
                .flatMap(report -> status(context, report.instance(), "").stream())
                .map(status -> status.path("restoreError").asText())
                .filter(error -> !error.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns the definition that the action {@code restore} submits. */
    static Optional<ObjectNode> submission(String action, JsonNode arguments, StoredWorkload source, State state) {
        if (!action.equals(RESTORE)) {
            return Optional.empty();
        }
        var cannot = "Cannot restore '%s': ".formatted(source.id());
        var id = arguments.path("as").asText();
        if (source.other(id).isPresent()) {
            throw new RejectedException(
                    409, cannot + "'%s' exists, and a restore overwrites nothing. Choose another ID.".formatted(id));
        } else if (state.ends().isEmpty()) {
            throw new RejectedException(409, cannot + "it has no base backup yet. See 'moor describe'.");
        }
        var now = source.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        var text = arguments.path("time").asText("now");
        Instant time;
        try {
            time = text.equals("now") ? now : second(text);
        } catch (IllegalArgumentException invalid) {
            throw new RejectedException(422, cannot + invalid.getMessage());
        }
        if (time.isBefore(state.ends().getFirst()) || time.isAfter(now)) {
            throw new RejectedException(
                    422,
                    cannot
                            + "its backups reach from %s to %s. Choose such a time."
                                    .formatted(state.ends().getFirst(), now));
        }
        var definition = source.definition()
                .deepCopy()
                .put("id", id)
                .put("role", source.role().value());
        definition.remove("source");
        definition.putObject(RESTORE).put("from", source.id()).put("time", time.toString());
        return Optional.of(definition);
    }

    /** Returns the time of the last backup, which {@code moor describe} shows as an age. */
    static String summary(State state) {
        return state.ends().isEmpty()
                ? "none"
                : "%s; the oldest is from %s"
                        .formatted(state.ends().getLast(), state.ends().getFirst());
    }
}
