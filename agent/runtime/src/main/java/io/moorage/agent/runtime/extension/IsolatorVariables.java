package io.moorage.agent.runtime.extension;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Preparation.Isolation;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The names of the variables that extensions enforce for a container. A task cannot give them other values. */
record IsolatorVariables(Set<String> names) {
    static final IsolatorVariables NONE = new IsolatorVariables(Set.of());

    private static final String ENV = "env";

    IsolatorVariables {
        names = Set.copyOf(names);
    }

    static IsolatorVariables of(Isolation isolation) {
        var names = new TreeSet<>(isolation.environment().keySet());
        isolation.dockerOptions().stream()
                .filter(option -> option.key().equals(ENV))
                .forEach(option -> names.add(name(option.value())));
        return new IsolatorVariables(names);
    }

    /** Returns the configuration with the extensions' values in place of the task's. */
    ContainerConfig enforce(Isolation isolation, ContainerConfig config) {
        var replaced = new TreeMap<>(isolation.environment());
        replaced.keySet().retainAll(names);
        var enforced = new IsolatorVariables(replaced.keySet());
        if (enforced.names.isEmpty()) {
            return config;
        }
        var command = config.task().command();
        replaced.keySet()
                .retainAll(command.environment().keySet().stream()
                        .map(IsolatorVariables::name)
                        .collect(Collectors.toSet()));
        var own = enforced.removeFrom(command.environment());
        own.putAll(replaced);
        var all = new TreeMap<>(config.environment());
        all.keySet()
                .removeAll(command.environment().keySet().stream()
                        .filter(enforced::covers)
                        .toList());
        all.putAll(replaced);
        return config.withEnvironment(all)
                .withTask(config.task().toBuilder()
                        .command(new CommandInfo(
                                command.shell(),
                                command.value(),
                                command.arguments(),
                                own,
                                command.uris(),
                                command.user()))
                        .container(config.task().container().map(enforced::removeFrom))
                        .build());
    }

    /** Returns the other variables of a command, which inherits these from its container. */
    SortedMap<String, String> removeFrom(Map<String, String> environment) {
        var others = new TreeMap<>(environment);
        others.keySet().removeIf(this::covers);
        return others;
    }

    private ContainerInfo removeFrom(ContainerInfo info) {
        return info.withParameters(info.parameters().stream()
                .filter(parameter -> !(parameter.key().equals(ENV) && covers(parameter.value())))
                .toList());
    }

    boolean anyIn(Map<String, String> environment) {
        return environment.keySet().stream().anyMatch(this::covers);
    }

    private boolean covers(String entry) {
        return names.contains(name(entry));
    }

    /** An entry of an environment ends its name at the first equals sign, even if the task meant it as part of a name. */
    private static String name(String entry) {
        return entry.split("=", 2)[0];
    }
}
