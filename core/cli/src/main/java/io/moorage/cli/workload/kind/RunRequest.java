package io.moorage.cli.workload.kind;

import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.definition.Definition;
import java.time.Duration;
import java.util.Map;

/**
 * One definition of {@code moor run}, with the flags that apply to its whole file.
 *
 * @param siblings the file's definitions of the same kind, by ID
 */
public record RunRequest(
        AskingVerb verb,
        Definition definition,
        Map<String, Definition> siblings,
        ChangeOptions options,
        boolean replace,
        Duration watch) {
    /** Prints how to follow a workload after {@code --detach}. */
    public void printDetached(String id) {
        verb.say("Check progress with 'moor describe %s%s'.".formatted(id, verb.sameMaster()));
    }
}
