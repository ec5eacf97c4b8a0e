package io.moorage.postgres;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.IoCall;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.format.Field;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The logins of applications, and the secret with their URL. The database accepts a password before the secret has it. */
public final class Credentials {
    private static final String ROTATE = "rotate";
    private static final String FINISH = "finish";
    private static final String DISCONNECT = "disconnect";
    private static final String PSQL = "psql";
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** The exit code of a command that has run out of time, and may yet have committed. */
    private static final int TIMED_OUT = 124;

    static final List<Action> ACTIONS = List.of(
            declare(PSQL, "Run psql on the primary, as the database's owner. Its arguments follow '--'."),
            declare(ROTATE, "Put a new password into the URL's secret. The previous one works until --finish.")
                    .withParameters(
                            Field.flag(FINISH, "Only disable the previous password, if no connection uses it."),
                            Field.flag(DISCONNECT, "Only disable the previous password, and end its connections.")));

    /**
     * The part of the status that belongs to the logins.
     *
     * @param label what a new password is derived from, while a command is to be run
     * @param login the user and the label of the password that the database has, or empty
     * @param published the URLs in the secrets, without the password
     */
    public record State(String label, String login, String published, Instant retryAt) {
        static final State FIRST = new State("", "", "", Instant.EPOCH);
    }

    private Credentials() {}

    private static Action declare(String name, String description) {
        return Action.of(name, description, (change, arguments) -> Action.Result.running(""));
    }

    static void configure(ObjectNode service) {
        service.withObjectProperty("files")
                .put("actions/" + PSQL, "cd \"$MESOS_SANDBOX\" && exec sh member.sh sql -U app -d app \"$@\"");
    }

    static boolean ready(State state) {
        return !state.published().isEmpty();
    }

    static State advance(Context context, State state, Optional<ChildInstance> primary, int instances) {
        if (primary.isEmpty()) {
            List.of(PSQL, ROTATE)
                    .forEach(name -> context.report(name, Action.Result.failed("There is no primary now.")));
            return state;
        }
        var session = JsonText.object().put("sessionTask", primary.get().task().value());
        context.report(PSQL, Action.Result.done("").withOutput(session));
        if (context.now().isBefore(state.retryAt())) {
            context.askAgainAfter(Duration.between(context.now(), state.retryAt()));
            return state;
        }
        if (state.login().isEmpty() || !state.label().isEmpty()) {
            return change(context, state, primary.get());
        }
        var urls = urls(context, state.login(), primary.get(), instances);
        if (!state.published().equals(state.login() + " " + urls)) {
            return publish(context, state, urls);
        }
        return context.requested(ROTATE).isPresent() ? change(context, state, primary.get()) : state;
    }

    /** The label is stored first, so that a command that a new leader repeats changes nothing more. */
    private static State change(Context context, State state, ChildInstance primary) {
        if (state.label().isEmpty()) {
            return new State("app-" + context.now().toEpochMilli(), state.login(), state.published(), Instant.EPOCH);
        }
        var request = context.requested(ROTATE).filter(any -> !state.login().isEmpty());
        var verb = request.map(given -> Stream.of(DISCONNECT, FINISH)
                        .filter(flag -> given.path(flag).asBoolean())
                        .findFirst()
                        .orElse(ROTATE))
                .orElse("create");
        var outcome = context.run(primary, MemberService.command("logins.sh", verb, state.label()));
        if (outcome.isEmpty()) {
            return state;
        }
        boolean done = outcome.get().succeeded();
        if (request.isEmpty()
                ? !done
                : (outcome.get().exitCode() < 0 || outcome.get().exitCode() == TIMED_OUT)) {
            return later(context, state);
        }
        if (request.isPresent() && (!done || !verb.equals(ROTATE))) {
            context.report(
                    ROTATE,
                    done
                            ? Action.Result.done("The previous password no longer works.")
                            : Action.Result.failed(outcome.get().error().strip()));
        }
        return new State("", done ? outcome.get().output().strip() : state.login(), state.published(), Instant.EPOCH);
    }

    private static State publish(Context context, State state, SortedMap<String, String> urls) {
        var secrets = "postgres/" + MemberService.originalId(context);
        for (var url : urls.entrySet()) {
            var body = JsonText.object();
            body.putObject("derived")
                    .put("from", secrets + "/seed")
                    .put("label", state.login().replaceFirst(".* ", ""))
                    .put("template", url.getValue());
            var path = IoCall.CallApi.PATH + "secrets/" + secrets + "/" + url.getKey();
            var outcome =
                    context.call("PUT", path, Map.of("role", context.role().value()), body);
            if (outcome.filter(Outcome::succeeded).isEmpty()) {
                outcome.ifPresent(failed -> context.note("Cannot set the secret with the URL. " + failed.error()));
                return outcome.isPresent() ? later(context, state) : state;
            }
        }
        if (ready(state) && !state.published().startsWith(state.login() + " ")) {
            context.report(
                    ROTATE,
                    Action.Result.done(
                            "The secret '%s/url' has a new password. Once its users have restarted, disable the previous one with --finish."
                                    .formatted(secrets)));
        }
        return new State("", state.login(), state.login() + " " + urls, Instant.EPOCH);
    }

    private static State later(Context context, State state) {
        return new State(
                state.label(), state.login(), state.published(), context.now().plus(RETRY));
    }

    /**
     * Returns the URLs by the names of their secrets. With {@code url}, clients try each member, so they find the primary without a
     * master. An agent that is not root has no names.
     */
    private static SortedMap<String, String> urls(Context context, String login, ChildInstance primary, int instances) {
        var hosts = IntStream.range(0, Math.max(3, instances))
                .mapToObj(index -> "m%d.%s:5432".formatted(index, MemberService.hostName(context)))
                .collect(Collectors.joining(","));
        var local = instances == 1 && primary.host().matches("127\\..*|localhost")
                ? "," + primary.host() + ":" + primary.port()
                : "";
        var start = "postgresql://" + login.replaceFirst(" .*", "") + ":{}@";
        return new TreeMap<>(Map.of(
                "url",
                start + hosts + local + "/app?target_session_attrs=read-write&connect_timeout=2&sslmode=require",
                "primary-url",
                start + MemberService.hostName(context) + ":5432/app?sslmode=require"));
    }
}
