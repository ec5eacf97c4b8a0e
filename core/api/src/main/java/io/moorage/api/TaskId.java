package io.moorage.api;

/** The ID of a task, chosen by the framework and unique among its live tasks. */
@Stable
public record TaskId(String value) implements Id {
    public TaskId {
        Ids.check("TaskId", value);
    }
}
