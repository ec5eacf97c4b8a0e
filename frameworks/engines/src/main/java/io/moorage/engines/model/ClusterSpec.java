package io.moorage.engines.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A validated definition, merged with its template.
 *
 * @param name the engine's name, such as {@code ray}
 * @param components the components by name, each after those that it depends on
 * @param protect whether the ports are kept from other users, if the definition or its template specifies it
 */
public record ClusterSpec(
        String name,
        Map<String, Component> components,
        SortedMap<String, String> endpoints,
        SortedMap<String, String> hints,
        Optional<Boolean> protect) {
    private static final int SUPERVISOR_CHARS = 10 * 1024;

    public Component component(String componentName) {
        return Objects.requireNonNull(components.get(componentName), componentName);
    }

    /** Returns the components for which this one reports demand. */
    public List<Component> scaledBy(Component source) {
        return components.values().stream()
                .filter(other -> other.scaling().demandFrom().equals(Optional.of(source.name())))
                .toList();
    }

    /** Returns about the most characters that the variables, hooks and files of one of a component's tasks take. */
    public long taskChars(Component component) {
        var variables = ClusterRules.variables(this, component);
        var program = component.program();
        var filled = Stream.concat(
                        program.files().values().stream(),
                        program.config().values().stream().map(Object::toString))
                .map(text -> Placeholders.fill(text, variables).orElse(text));
        return SUPERVISOR_CHARS
                + filled.mapToLong(String::length).sum()
                + Stream.of(variables, program.hooks(), program.requires(), component.task())
                        .mapToLong(part -> part.toString().length())
                        .sum();
    }

    public boolean revocable() {
        return components.values().stream().anyMatch(Component::revocable);
    }

    public boolean remoteRegions() {
        return components.values().stream()
                .anyMatch(component -> component.task().machines().remoteRegions());
    }

    public boolean hasVolumes() {
        return components.values().stream().anyMatch(component -> component.volumeMib() > 0);
    }
}
