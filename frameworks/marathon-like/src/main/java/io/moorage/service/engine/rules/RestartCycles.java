package io.moorage.service.engine.rules;

import io.moorage.api.ConfigFile;
import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Refusals;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rejects an app that would restart forever, because its restart changes addresses that lead to its next restart.
 *
 * <p>Only the current definitions of one service plugin are checked.
 *
 * @param apps finds a definition as it will be after the change
 */
public record RestartCycles(Function<AppId, Optional<AppDefinition>> apps) {

    public Optional<Refusal> check(AppDefinition app) {
        var visited = new HashSet<AppId>();
        for (var first : followed(app)) {
            var open = new ArrayDeque<>(List.of(first));
            while (!open.isEmpty()) {
                var next = open.pop();
                if (next.id().equals(app.id())) {
                    return Optional.of(
                            Refusals.invalidObject(app.isPod() ? "/containers" : "/files", message(app, first)));
                }
                if (visited.add(next.id())) {
                    open.addAll(followed(next));
                }
            }
        }
        return Optional.empty();
    }

    /** Names only the first service of the cycle, because the others may be hidden from the app's role. */
    private static String message(AppDefinition app, AppDefinition first) {
        var cause = first.id().equals(app.id())
                ? "its own addresses"
                : "'%s', which its restarts would restart in turn".formatted(first.id());
        return "'%s' would restart forever: a file with \"onChange\": \"restart\" follows %s. Use a signal instead."
                .formatted(app.id(), cause);
    }

    /** Returns the apps whose changes restart an app. A hidden one never does. */
    private List<AppDefinition> followed(AppDefinition app) {
        return app.tasks().stream()
                .flatMap(task -> task.spec().files().values().stream())
                .filter(ConfigFile::restarts)
                .flatMap(file -> file.services().stream())
                .distinct()
                .flatMap(name -> TemplatePorts.resolve(name, app, apps).stream())
                .flatMap(service -> AppId.parse(service.name()).flatMap(apps).stream())
                .toList();
    }
}
