package io.moorage.master.identity;

import io.moorage.api.PluginId;
import io.moorage.engine.state.Decided;
import io.moorage.link.PluginTraits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What plugins have declared about their routes and workloads. It comes from the registry, so a standby knows it too. */
public record PluginDeclarations(List<Declared> plugins) {
    private static final Pattern PROXY = Pattern.compile("/proxies/[\\w-]+(/load)?");

    /** One plugin's declaration. */
    public record Declared(PluginId plugin, PluginTraits traits) {}

    public static PluginDeclarations of(Decided decided) {
        return new PluginDeclarations(decided.frameworks().values().stream()
                .filter(framework -> framework.plugin().isPresent())
                .map(framework -> new Declared(framework.plugin().orElseThrow(), framework.traits()))
                .sorted(Comparator.comparing(declared -> declared.plugin().value()))
                .toList());
    }

    /** Returns the plugin that serves the catalog of services. */
    public Optional<Declared> catalog() {
        return plugins.stream()
                .filter(declared -> declared.traits().catalog().isPresent())
                .findFirst();
    }

    /** Returns what follows the catalog's path, if a path or URI starts with it. */
    public Optional<String> belowCatalog(String path) {
        return catalog()
                .flatMap(declared -> declared.traits().catalog())
                .filter(path::startsWith)
                .map(prefix -> path.substring(prefix.length()));
    }

    /** Returns whether a proxy registers or reports its load at this path. */
    public boolean isOfProxy(String path) {
        return belowCatalog(path).filter(PROXY.asMatchPredicate()).isPresent();
    }

    public boolean isOfTasks(String path) {
        return plugins.stream()
                .anyMatch(declared -> declared.traits().taskRoutes().contains(path));
    }

    /** Proxies report their load, and tasks renew their leases, so often that they would push all else out of the audit log. */
    public boolean isFrequent(String path) {
        return isOfTasks(path) || (path.endsWith("/load") && isOfProxy(path));
    }

    /** Returns the IDs of the plugins whose workloads have steps. */
    public Set<String> withSteps() {
        return plugins.stream()
                .filter(declared -> declared.traits().naming() == PluginTraits.Naming.STEPS)
                .map(declared -> declared.plugin().value())
                .collect(Collectors.toSet());
    }

    /** Returns the ID of the plugin that executes the runs of another's workloads, or of any plugin's if none is given. */
    public Optional<String> runsOf(Optional<String> plugin) {
        return plugins.stream()
                .filter(declared ->
                        plugin.map(declared.plugin().value()::equals).orElse(true))
                .flatMap(declared -> declared.traits().runsIn().stream())
                .findFirst();
    }
}
