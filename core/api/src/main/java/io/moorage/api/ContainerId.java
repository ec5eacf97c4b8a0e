package io.moorage.api;

/** The ID of one run of a task. The agent assigns it, never reuses it and includes it in the sandbox path. */
@Stable
public record ContainerId(String value) implements Id {
    public ContainerId {
        Ids.check("ContainerId", value);
    }
}
