package io.moorage.master.mesos.operator;

import io.moorage.api.AgentId;
import io.moorage.api.ResourceOperation;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.ClusterState;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What an operator wants changed, and how Mesos would answer.
 *
 * @param done the status once it is committed
 * @param refused the status for each kind of refusal
 * @param notFound what Mesos says where what is named is not there; empty: our own sentence
 */
record Order(
        Function<Ticket, Command> command,
        int done,
        BiFunction<RefusalCode, ClusterState, Integer> refused,
        String notFound) {
    static Order of(Function<Ticket, Command> command, String notFound) {
        return new Order(command, 200, (code, state) -> usual(code), notFound);
    }

    /** Mesos' older order calls it a conflict when the agents have less than all guarantees together, the newer one does not. */
    static Order ofQuota(Function<Ticket, Command> command) {
        return new Order(
                command, 200, (code, state) -> code == RefusalCode.OPERATOR_OVERCOMMITTED ? 409 : usual(code), "");
    }

    static Order markGone(AgentId id, Function<Ticket, Command> command) {
        return new Order(
                command,
                200,
                (code, state) -> code == RefusalCode.CALLER_NOT_FOUND ? 404 : usual(code),
                "Agent '%s' not found".formatted(id.value()));
    }

    /** Mesos calls it a conflict when the agent does not have what is named. */
    static Order conversion(AgentId id, ResourceOperation change) {
        return new Order(
                ticket -> new Command.ConvertResources(ticket, id, change),
                202,
                (code, state) -> code == RefusalCode.CALLER_STALE
                                || (code == RefusalCode.CALLER_INVALID && sensible(change) && lacks(state, id, change))
                        ? 409
                        : usual(code),
                "No agent found with specified ID");
    }

    /** What is to be reserved says for whom, and a source is one that can become it; else it takes nothing that an agent could have. */
    private static boolean sensible(ResourceOperation change) {
        return !(change instanceof ResourceOperation.Reserve reserve)
                || (reserve.resources().stream()
                                .allMatch(resource ->
                                        resource.kind().reservation().isPresent())
                        && reserve.source().flatMap(reserve::problem).isEmpty());
    }

    private static boolean lacks(ClusterState state, AgentId id, ResourceOperation change) {
        // Mesos treats destroying a missing volume as an invalid request.
        return !(change instanceof ResourceOperation.Destroy)
                && state.agent(id)
                        .filter(agent -> !agent.info().resources().contains(change.consumed()))
                        .isPresent();
    }

    private static int usual(RefusalCode code) {
        return code == RefusalCode.CAPACITY_QUEUE_FULL ? 503 : 400;
    }
}
