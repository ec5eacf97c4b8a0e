package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import java.util.List;

/** One task as the target of a workload command. */
public interface SingleTask extends Workload {
    Sandbox sandbox();

    @Override
    default String kind() {
        return "task";
    }

    @Override
    default List<Sandbox> sandboxes() {
        return List.of(sandbox());
    }

    @Override
    default List<Sandbox> running() {
        return sandboxes();
    }

    /** Ends a description with the last lines of stderr. The JSON output also has the task. */
    default void printErrors(Verb verb, JsonNode task) {
        var stderr = sandbox().errorLines();
        ObjectNode json = Json.object().set("task", task);
        stderr.forEach(json.putArray("lastErrorLines")::add);
        verb.answer(json);
        if (!stderr.isEmpty()) {
            verb.say("Last lines of stderr:\n  " + String.join("\n  ", stderr));
        }
    }
}
