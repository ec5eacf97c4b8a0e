package io.moorage.protocol.api;

import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.StandbyMode;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Optional;

/** What the reading commands print. The master composes it from the other operations, with the caller's rights. */
public final class ViewApi {
    private static final Parameter FORMAT =
            Parameter.text("format", "`text` by default.").oneOf("text", "json");

    public static final Operation<Empty, View> VIEW_WORKLOADS = view(
            "workloads",
            "Compose the output of `moor ps`",
            Parameter.text("id", "Only this workload, with its parts."),
            Parameter.text("kind", "Only this kind."));

    public static final Operation<Empty, View> VIEW_DESCRIPTION = view(
            "description",
            "Compose the output of `moor describe`",
            Parameter.text("id", "A workload, task or agent.").required());

    public static final Operation<Empty, View> VIEW_EXPLANATION = view(
            "explanation",
            "Compose the output of `moor explain`",
            Parameter.text("id", "A workload, task, framework or role.").required(),
            Parameter.text("of", "The type of the ID: `framework`, `role` or a plugin."),
            Parameter.text("agent", "Considers only this agent."),
            Parameter.flag("details", "Adds every rejected offer, rule and recent decision."));

    public static final Operation<Empty, View> VIEW_LOGS = view(
            "logs",
            "Select the logs that `moor logs` prints",
            Parameter.text("id", "A workload or task.").required());

    public record View(
            @Field("The wording of the format `text` may change in any release.")
            String output,

            List<String> warnings,

            @Field("Present if the command fails, as it does for an unknown ID.")
            Optional<ViewFailure> failure,

            @Field("Only in the view `logs`.") Optional<LogSources> logs) {}

    public record LogSources(
            List<LogSource> tasks,

            @Field("Whether they are those of a workload's parts.")
            boolean ofParts) {}

    public record LogSource(
            String frameworkId,
            String taskId,
            Optional<String> agentId,

            @Field("What precedes `stdout` and `stderr` in the paths.")
            String filePrefix) {}

    public record ViewFailure(int exitCode, String what, String why, String remedy) {}

    private ViewApi() {}

    private static Operation<Empty, View> view(String name, String summary, Parameter... parameters) {
        return Operation.get("/views/" + name, READ, summary)
                .onStandby(StandbyMode.COPY)
                .with(parameters)
                .with(FORMAT)
                .or(422, "The view needs more memory than this master allows.")
                .returns(View.class);
    }
}
