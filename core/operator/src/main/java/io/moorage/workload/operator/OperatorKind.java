package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.format.Field;
import io.moorage.workload.kind.Action;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An operator in any language, as {@link OperatorScheduler} needs it.
 *
 * @param actions their handlers are not called
 * @param validation gets a complete definition, and may throw {@link IllegalArgumentException}
 */
record OperatorKind(
        String name,
        List<Field> fields,
        List<Action> actions,
        Consumer<JsonNode> validation,
        Function<OperatorInput, OperatorOutput> function,
        OperatorHooks hooks) {}
