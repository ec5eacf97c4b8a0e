package io.moorage.service.engine.launch;

import io.moorage.api.template.FileTemplate;
import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Refusals;
import io.moorage.workload.spec.TemplateVariables;
import java.util.Optional;

/** Checks the templates of a submitted definition against the variables that a launch sets. */
public final class TemplateRules {
    private TemplateRules() {}

    public static Optional<Refusal> check(AppDefinition app) {
        var tasks = app.tasks();
        for (int i = 0; i < tasks.size(); i++) {
            var spec = tasks.get(i).spec();
            if (spec.files().isEmpty()) {
                continue;
            }
            var names = TaskEnvironment.names(app, tasks.get(i));
            var field = app.isPod() ? "/containers(%d)/files/".formatted(i) : "/files/";
            for (var file : spec.files().entrySet()) {
                var problem = TemplateVariables.problem(FileTemplate.of(file.getValue()), spec, names::contains);
                if (problem.isPresent()) {
                    return Optional.of(Refusals.invalidObject(field + file.getKey(), problem.get()));
                }
            }
        }
        return Optional.empty();
    }
}
