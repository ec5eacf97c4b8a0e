package io.moorage.agent.runtime.names;

import io.moorage.api.ImageSettings;
import io.moorage.api.discovery.ServiceHostName;
import io.moorage.api.task.SettingVariables;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Further names of services in one container's hosts file. They grant nothing: an alias resolves only while the task's role
 * sees its service. They are also the exceptions from the services that the container hides from itself.
 *
 * @param text the {@link ImageSettings#aliases} as they are stored
 * @param hidden the {@link ImageSettings#hiddenServices}, or empty
 */
record Aliases(String text, String hidden) {
    static final Aliases NONE = new Aliases("", "");

    /** Returns a container's aliases. It always sees its own service, whose ID may be empty. */
    static Aliases of(ImageSettings settings, String own) {
        var text = SettingVariables.writeAliases(settings.aliases());
        var hidden = settings.hiddenServices().orElse("");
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
        SettingVariables.readAliases(text)
                .forEach((alias, id) -> ServiceHostName.of(id).ifPresent(name -> targets.put(alias, name)));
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
