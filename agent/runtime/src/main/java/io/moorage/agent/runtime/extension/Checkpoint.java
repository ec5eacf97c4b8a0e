package io.moorage.agent.runtime.extension;

import io.moorage.api.TaskLimits;
import java.util.List;
import java.util.Map;

/**
 * The facts about one container that must survive an agent restart.
 *
 * @param units the assigned unit IDs by resource name
 * @param ip the address that an isolator reported, or empty
 * @param watchers the isolators that prepared the container and may kill it; one that is installed later may not
 * @param caps the limits that extensions lowered, which also apply when an executor grows
 * @param commandPrefix the wrapper of the task's command, with which an agent of 0.5 wraps exec commands
 * @param execWrapper the part of it that wraps exec commands
 * @param modified whether an extension added more than variables and limits
 * @param variables those that extensions set; their values may be secret and are not recorded
 */
record Checkpoint(
        Map<String, List<String>> units,
        String ip,
        List<String> watchers,
        TaskLimits caps,
        List<String> commandPrefix,
        List<String> execWrapper,
        boolean modified,
        IsolatorVariables variables) {
    static final Checkpoint EMPTY = new Checkpoint(
            Map.of(), "", List.of(), TaskLimits.NONE, List.of(), List.of(), false, IsolatorVariables.NONE);

    Checkpoint {
        units = Map.copyOf(units);
        watchers = List.copyOf(watchers);
        commandPrefix = List.copyOf(commandPrefix);
        execWrapper = List.copyOf(execWrapper);
    }
}
