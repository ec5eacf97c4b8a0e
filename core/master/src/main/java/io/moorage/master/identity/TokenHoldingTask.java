package io.moorage.master.identity;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskToken;
import io.moorage.api.TokenScope;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.engine.command.tokens.Submitters;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveTask;
import java.util.List;
import java.util.Optional;

/** The task that a token was signed for. Nothing is stored: the token is valid while the master knows the task as running,
 * and its submitter was not revoked. */
public record TokenHoldingTask(TokenScope scope, Role role, AgentId agentId, TaskKey key) {
    /** Starts the principal, which ends with the role. No other principal or token ID starts like this. */
    static final String PREFIX = "task:";

    /** Returns the holder of a token. Only the last part could contain the separator. */
    public String text() {
        return String.join(
                "\n",
                PREFIX,
                scope.word(),
                role.value(),
                agentId.value(),
                key.frameworkId().value(),
                key.taskId().value());
    }

    /** Reads the holder of a token whose signature is valid. */
    public static Optional<TokenHoldingTask> parse(String holder) {
        if (!holder.startsWith(PREFIX)) {
            return Optional.empty();
        }
        var parts = holder.split("\n", 6);
        return TokenScope.parse(parts[1])
                .map(scope -> new TokenHoldingTask(
                        scope,
                        new Role(parts[2]),
                        new AgentId(parts[3]),
                        new TaskKey(new FrameworkId(parts[4]), new TaskId(parts[5]))));
    }

    boolean runsIn(ClusterState state) {
        return task(state)
                .filter(task -> !Submitters.isRevoked(state.decided(), task))
                .filter(task -> !task.latest().terminal() && task.role().equals(role))
                .flatMap(task -> TaskToken.scopeOf(task.info()))
                .equals(Optional.of(scope));
    }

    /** Returns the submitter of a caller's workloads. A task passes its own on, so that a revocation reaches what it has started. */
    static Optional<String> submitter(Caller caller, ClusterState state) {
        var holder = caller.token().flatMap(TokenHoldingTask::parse);
        return holder.isPresent()
                ? holder.get().task(state).flatMap(task -> TaskToken.submitterOf(task.info()))
                : caller.principal().map(principal -> Submitters.current(state.decided(), principal));
    }

    /** Returns the directory in the store to which a task's definition limits the caller. A task that is gone reaches none. */
    public static Optional<String> storeDirectory(Caller caller, ClusterState state) {
        return caller.token()
                .flatMap(TokenHoldingTask::parse)
                .filter(holder -> holder.scope() == TokenScope.ENGINE)
                .flatMap(holder -> holder.task(state)
                        .map(task -> Optional.ofNullable(
                                task.info().command().environment().get(TaskToken.STORE_VARIABLE)))
                        .orElse(Optional.of("")));
    }

    private Optional<LiveTask> task(ClusterState state) {
        return state.agent(agentId).map(agent -> agent.tasks().get(key));
    }

    Caller caller(LaunchPolicy policy) {
        boolean granted = policy.grantsAllRoles(role, scope);
        // The submitter of an engine has already been authorized for all that its token can reach.
        boolean exempt = granted || scope == TokenScope.ENGINE;
        return Caller.renewed(PREFIX + role.value(), granted ? List.of() : List.of(role), text(), scope, exempt);
    }
}
