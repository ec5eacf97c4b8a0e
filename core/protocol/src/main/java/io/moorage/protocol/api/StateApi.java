package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Consistency.TASKS;
import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.COPY;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;

/** The whole state of the cluster, and its changes. */
public final class StateApi {
    public static final Operation<Empty, Void> GET_STATE = Operation.get(
                    "/state", READ, "Get all agents, frameworks, tasks and offers")
            .needs(TASKS)
            .onStandby(COPY)
            .with(Parameter.flag("omitTasks", "Leaves out the tasks of each agent."))
            .returns(200, "The state that the caller may see.", schema("State"));

    public static final Operation<Empty, Void> STREAM_EVENTS = Operation.get(
                    "/events", READ, "Stream changes as server-sent events")
            .needs(DECISIONS)
            .onStandby(COPY)
            .with(Parameter.text("Last-Event-ID", "Resumes after TERM-SEQUENCE.")
                    .in("header"))
            .with(Parameter.flag("describe", "Adds `notices` to each turn: its sentences and their time."))
            .with(Parameter.flag("all", "Describes bookkeeping too, such as offers."))
            .returns(
                    200,
                    "Events of type `turn` and `reset`, whose data is a TurnEvent. After a reset, read the state again.",
                    media("text/event-stream"));

    public static final Operation<Empty, Empty> TEAR_DOWN_FRAMEWORK = Operation.delete(
                    "/frameworks/{frameworkId}", WRITE, "Remove a framework and kill its tasks")
            .commits();

    private StateApi() {}
}
