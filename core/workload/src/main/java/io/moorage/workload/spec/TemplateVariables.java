package io.moorage.workload.spec;

import io.moorage.api.Internal;
import io.moorage.api.template.FileTemplate;
import io.moorage.workload.json.Cursor;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The check that a template uses only variables that its task will have. */
@Internal
public final class TemplateVariables {
    private static final Set<String> AGENT_VARIABLES =
            Set.of("MESOS_SANDBOX", "MESOS_TASK_ID", "MESOS_AGENT_ID", "MESOS_FRAMEWORK_ID", "MOORAGE_HOST_IP");

    private TemplateVariables() {}

    /** Returns the error message for the first unknown variable, given those that the framework sets at launch. */
    public static Optional<String> problem(FileTemplate template, TaskSpec spec, Predicate<String> launchVariables) {
        return template.variables().stream()
                .flatMap(variable -> problem(variable, spec, launchVariables).stream())
                .findFirst();
    }

    private static Optional<String> problem(
            FileTemplate.Variable variable, TaskSpec spec, Predicate<String> launchVariables) {
        var name = variable.name();
        var start = "Line %d of the template uses '%s', ".formatted(variable.line(), Cursor.shorten(name));
        var alias = spec.secrets().env().get(name);
        if (alias != null) {
            return Optional.of(start + "which holds a secret. Write {{secret %s}}.".formatted(Cursor.shorten(alias)));
        }
        return variable.fallback().isPresent()
                        || spec.env().containsKey(name)
                        || AGENT_VARIABLES.contains(name)
                        || launchVariables.test(name)
                ? Optional.empty()
                : Optional.of(start
                        + "which is not a variable of the task. Define it, or give a default as in {{NAME:-DEFAULT}}.");
    }
}
