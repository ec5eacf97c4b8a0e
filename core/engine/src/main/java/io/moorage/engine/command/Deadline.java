package io.moorage.engine.command;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OperationId;
import java.time.Duration;

/** Something that happens when its time has come, unless the state says that it does not matter any more. */
public sealed interface Deadline {
    /** The clock was stepped, so the times in the state that delays count from are off by this much. */
    record ClockStep(Duration step) implements Deadline {}

    /** The agent has not returned. */
    record AgentReturn(AgentId agentId) implements Deadline {}

    /** The agent is unreachable still. */
    record UnreachableAge(AgentId agentId) implements Deadline {}

    /** The framework has not returned. */
    record FrameworkReturn(FrameworkId frameworkId) implements Deadline {}

    /** Those of one cycle's offers that are outstanding still were not answered. */
    record OfferAnswers(long firstNumber, int count) implements Deadline {}

    /** Filters of the framework end. */
    record FilterEnd(FrameworkId frameworkId) implements Deadline {}

    /** The framework has not said that it knows what became of the operation. */
    record OperationStatusAgain(FrameworkId frameworkId, OperationId operationId) implements Deadline {}

    /** The agent's inverse offers are due again, or its drain may have waited long enough. */
    record InverseOfferAgain(AgentId agentId) implements Deadline {}
}
