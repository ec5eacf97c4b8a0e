package io.moorage.service.engine.rules;

import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.template.FileTemplate;
import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Refusals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rejects a template that names a port which its service lacks. A missing or hidden service has no ports to check.
 *
 * @param apps finds a definition as it will be after the change
 */
public record TemplatePorts(Function<AppId, Optional<AppDefinition>> apps) {

    public Optional<Refusal> check(AppDefinition app) {
        var tasks = app.tasks();
        for (int i = 0; i < tasks.size(); i++) {
            var field = app.isPod() ? "/containers(%d)/files/".formatted(i) : "/files/";
            for (var file : tasks.get(i).spec().files().entrySet()) {
                var problem = problem(FileTemplate.of(file.getValue()), app);
                if (problem.isPresent()) {
                    return Optional.of(Refusals.invalidObject(field + file.getKey(), problem.get()));
                }
            }
        }
        return Optional.empty();
    }

    /** Renders the loops without their content, so that ports are found exactly as on an agent. */
    private Optional<String> problem(FileTemplate template, AppDefinition app) {
        var loops = template.ranges().stream()
                .<FileTemplate.Part>map(range -> new FileTemplate.Range(
                        range.line(), range.service(), range.port(), List.of(), List.of(), List.of()))
                .toList();
        try {
            new FileTemplate(loops).render(Map.of(), Map.of(), name -> resolve(name, app, apps));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of("In the template, %s.".formatted(e.getMessage()));
        }
    }

    /** Returns the service that a name in an app's files means, without its instances. */
    static Optional<ServiceAddresses> resolve(
            String name, AppDefinition reader, Function<AppId, Optional<AppDefinition>> apps) {
        return ServiceAddresses.resolve(
                name, reader.roles().role(), id -> AppId.parse(id).flatMap(apps).map(TemplatePorts::withoutInstances));
    }

    private static ServiceAddresses withoutInstances(AppDefinition app) {
        var ports = app.networking().ports().stream()
                .filter(port -> port.protocol().contains("tcp"))
                .map(port ->
                        port.name().filter(ServiceAddresses.Port::isValidName).orElse(""))
                .map(name -> new ServiceAddresses.Port(name, List.of(), List.of()))
                .toList();
        return new ServiceAddresses(
                app.id().value(), app.roles().role(), app.options().visibleTo(), ports);
    }
}
