package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.MasterClient;
import io.moorage.workload.variables.Variables;
import java.util.List;
import java.util.Optional;

/** What a reader still does for its definitions after it has read them. The defaults suit a definition that needs no translation. */
public interface Notation {
    /** Returns why the master has found a definition invalid, with the lines of the file. */
    default String rejection(Answer answer, Definition definition) {
        return Rejections.located(answer, definition);
    }

    /** Returns a copy for the master to fill: values that are still as they were read get their {@code ${var.NAME}} back. */
    default ObjectNode withVariables(Definition definition) {
        return (ObjectNode) Variables.escape(definition.json());
    }

    /** Returns the given fields in the spelling of the stored definition. */
    default ObjectNode respell(ObjectNode given, JsonNode stored) {
        return given;
    }

    /** Returns a copy for a dry run that must not depend on other workloads, or on the workload's owner. */
    default ObjectNode standalone(ObjectNode json) {
        return json.deepCopy().remove(List.of("after", "source"));
    }

    /** Has the master translate a definition into the fields of its kind's table, or returns empty if it has those already. */
    default Optional<ObjectNode> translate(MasterClient master, Definition definition, ObjectNode stubbed) {
        return Optional.empty();
    }
}
