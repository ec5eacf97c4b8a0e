package io.moorage.workload.spec;

import io.moorage.api.ConfigFile;
import io.moorage.api.Experimental;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.TaskToken;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The secrets of a workload. As in Marathon, each use names an alias that the workload declares.
 *
 * @param sources the name in the secret store, by alias
 * @param env the alias, by variable
 * @param files the alias, by path
 * @param pull the alias of a Docker {@code config.json}
 * @param onChange the reaction to a new value, by the alias of each secret that running tasks follow
 * @param generated the aliases of the secrets that the first task creates with a random value
 */
@Experimental
public record SecretSpec(
        Map<String, String> sources,
        Map<String, String> env,
        Map<String, String> files,
        Optional<String> pull,
        Map<String, ConfigFile.OnChange> onChange,
        Set<String> generated) {
    public static final SecretSpec NONE = new SecretSpec(Map.of(), Map.of(), Map.of(), Optional.empty(), Map.of());

    public SecretSpec {
        sources = Map.copyOf(sources);
        env = Map.copyOf(env);
        files = Map.copyOf(files);
        onChange = Map.copyOf(onChange);
        generated = Set.copyOf(generated);
    }

    public SecretSpec(
            Map<String, String> sources,
            Map<String, String> env,
            Map<String, String> files,
            Optional<String> pull,
            Map<String, ConfigFile.OnChange> onChange) {
        this(sources, env, files, pull, onChange, Set.of());
    }

    List<String> generatedNames() {
        return generated.stream()
                .map(alias -> reference(alias).name())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the sorted names of the secrets that tasks need. */
    public List<String> names() {
        return Stream.of(env.values().stream(), files.values().stream(), pull.stream())
                .flatMap(aliases -> aliases.map(alias -> reference(alias).name()))
                .distinct()
                .sorted()
                .toList();
    }

    void addTo(TaskInfoBuilder task, TaskOptions options) {
        var mounted = references(files);
        options.token()
                .ifPresent(scope -> mounted.put(TaskToken.DIRECTORY, TaskToken.reference(scope, options.submitter())));
        task.secrets(references(env))
                .secretFiles(mounted)
                .pullSecret(
                        pull.map(alias -> new SecretReference(reference(alias).name(), Optional.empty())));
    }

    private SortedMap<String, SecretReference> references(Map<String, String> aliases) {
        var references = new TreeMap<String, SecretReference>();
        aliases.forEach((target, alias) -> references.put(target, reference(alias)));
        return references;
    }

    SecretReference reference(String alias) {
        return new SecretReference(
                Objects.requireNonNull(sources.get(alias), alias),
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(onChange.get(alias)),
                Optional.empty());
    }
}
