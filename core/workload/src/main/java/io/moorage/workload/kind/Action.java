package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.workload.Turn;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * An operation on one workload, which users run as {@code moor KIND ACTION ID}, through the API or with a button. Actions are
 * immutable. Declare them in {@link WorkloadKind#actions}.
 *
 * <pre>{@code
 * Action.of("flush", "Write all data to disk.", (change, arguments) -> Action.Result.done("Flushed."))
 *         .withParameters(Field.flag("wait", "Wait for the replicas."))
 * }</pre>
 */
@Stable(since = "0.6")
public final class Action {
    private final String name;
    private final String description;
    private final Handler handler;
    private final List<Field> parameters;
    private final Optional<String> confirmation;
    private final BiFunction<Turn, String, Optional<String>> obstacle;

    /** Runs an action in the scheduler's turn. It must not block, and may throw {@link RejectedException} before it changes anything. */
    @FunctionalInterface
    public interface Handler {
        /** The caller is authorized, the action is available, and the arguments are valid and have their defaults. */
        Result run(Change change, Values arguments);
    }

    /** The progress of one run of an action. */
    public enum State {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    /**
     * The state of one run of an action, with a sentence for the user.
     *
     * @param output values for scripts. Only the response to the request that started the run has them.
     */
    public record Result(State state, String message, Optional<JsonNode> output) {
        public Result(State state, String message) {
            this(state, message, Optional.empty());
        }

        public Result withOutput(JsonNode values) {
            return new Result(state, message, Optional.of(values));
        }

        public static Result done(String message) {
            return new Result(State.SUCCEEDED, message);
        }

        /** Returns a result that clients follow until the kind calls {@link KindScheduler#reportAction} with another state. */
        public static Result running(String message) {
            return new Result(State.RUNNING, message);
        }

        public static Result failed(String message) {
            return new Result(State.FAILED, message);
        }
    }

    private Action(
            String name,
            String description,
            Handler handler,
            List<Field> parameters,
            Optional<String> confirmation,
            BiFunction<Turn, String, Optional<String>> obstacle) {
        this.name = name;
        this.description = description;
        this.handler = handler;
        this.parameters = parameters;
        this.confirmation = confirmation;
        this.obstacle = obstacle;
    }

    /** Declares an action. Its name consists of up to 40 lower-case letters, digits and hyphens, and starts with a letter. */
    public static Action of(String name, String description, Handler handler) {
        if (!name.matches("[a-z][a-z0-9-]{0,39}")) {
            throw new IllegalArgumentException(
                    "Cannot declare action '%.60s': its name is not valid. Use up to 40 lower-case letters, digits and hyphens, and start with a letter."
                            .formatted(name));
        }
        return new Action(name, description, handler, List.of(), Optional.empty(), (turn, id) -> Optional.empty());
    }

    /** Declares {@code moor restart}, which replaces all tasks with as little disruption as the kind allows. */
    public static Action restart(Handler handler) {
        return of("restart", "Replace all tasks.", handler);
    }

    /** Declares {@code moor kill}, which stops all tasks at once and keeps the definition. */
    public static Action kill(Handler handler) {
        return of("kill", "Stop all tasks at once, and keep the definition.", handler);
    }

    /** Declares {@code moor pause}, which holds back the workload's next steps. Running tasks continue. */
    public static Action pause(Handler handler) {
        return of("pause", "Hold back the next steps. Running tasks continue.", handler);
    }

    /** Declares {@code moor resume}, which ends a pause. */
    public static Action resume(Handler handler) {
        return of("resume", "Continue after a pause.", handler);
    }

    public Action describedAs(String text) {
        return new Action(name, text, handler, parameters, confirmation, obstacle);
    }

    /** Returns an action that takes these arguments. Others are rejected. */
    public Action withParameters(Field... fields) {
        return new Action(name, description, handler, List.of(fields), confirmation, obstacle);
    }

    /** Returns an action that runs only after the user has accepted this consequence, such as "All keys are deleted.". */
    public Action withConfirmation(String consequence) {
        return new Action(name, description, handler, parameters, Optional.of(consequence), obstacle);
    }

    /**
     * Returns an action that is available only at times.
     *
     * @param reason gets a workload's ID, and returns why the action cannot run now, such as "it has no replica"
     */
    public Action unavailableWhen(BiFunction<Turn, String, Optional<String>> reason) {
        return new Action(name, description, handler, parameters, confirmation, reason);
    }

    /** Returns the same declaration with another handler. */
    @Experimental(since = "0.6")
    public Action handledBy(Handler other) {
        return new Action(name, description, other, parameters, confirmation, obstacle);
    }

    public String name() {
        return name;
    }

    String description() {
        return description;
    }

    Handler handler() {
        return handler;
    }

    List<Field> parameters() {
        return parameters;
    }

    Optional<String> confirmation() {
        return confirmation;
    }

    Optional<String> obstacle(Turn turn, String id) {
        return obstacle.apply(turn, id);
    }
}
