package io.moorage.agent.runtime.names;

import io.moorage.api.discovery.ServiceHostName;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Further names of services in one container's hosts file. They grant nothing: an alias resolves only while the task's role
 * sees its service. They are also the exceptions from the services that the container hides from itself.
 *
 * @param text the value of {@link ServiceHostName#ALIASES_VARIABLE}
 * @param hidden the value of {@link ServiceHostName#HIDDEN_VARIABLE}, or empty
 */
record Aliases(String text, String hidden) {
    static final Aliases NONE = new Aliases("", "");

    private static final Pattern ENTRY = Pattern.compile("(\\w[\\w.-]{0,252})=(/\\S+)");

    /** Reads a container's variables. It always sees its own service. */
    static Aliases of(Map<String, String> variables) {
        var text = variables.getOrDefault(ServiceHostName.ALIASES_VARIABLE, "");
        var hidden = variables.getOrDefault(ServiceHostName.HIDDEN_VARIABLE, "");
        var own = variables.getOrDefault(NameService.APP_ID, "");
        return new Aliases(
                ServiceHostName.of(own)
                        .filter(any -> !hidden.isEmpty())
                        .map(name -> "%s,%s=%s".formatted(text, name, own))
                        .orElse(text),
                hidden);
    }

    /** Returns the service's host name for each well-formed alias. */
    Map<String, String> targets() {
        var targets = new TreeMap<String, String>();
        for (var part : text.split(",", -1)) {
            var entry = ENTRY.matcher(part.strip());
            if (entry.matches()) {
                ServiceHostName.of(entry.group(2)).ifPresent(name -> targets.put(entry.group(1), name));
            }
        }
        return targets;
    }

    /** Returns the addresses by name, with the aliases of those names and without the hidden ones. */
    SortedMap<String, String> addTo(SortedMap<String, String> addresses) {
        if (equals(NONE)) {
            return addresses;
        }
        var all = new TreeMap<>(addresses);
        var targets = targets();
        if (!hidden.isEmpty()) {
            // A value that is no group hides everything.
            var suffix = ServiceHostName.of(hidden.replaceFirst("/$", ""))
                    .map("."::concat)
                    .orElse(ServiceHostName.SUFFIX);
            var exceptions = Set.copyOf(targets.values());
            all.keySet().removeIf(name -> name.endsWith(suffix) && !exceptions.contains(name));
        }
        targets.forEach((alias, name) -> all.computeIfAbsent(alias, absent -> addresses.get(name)));
        return all;
    }
}
