package io.moorage.agent.runtime.names;

import io.moorage.api.discovery.ServiceHostName;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Further names of services in one container's hosts file. They grant nothing: an alias resolves only while the task's role
 * sees its service.
 *
 * @param text the value of {@link ServiceHostName#ALIASES_VARIABLE}
 */
record Aliases(String text) {
    static final Aliases NONE = new Aliases("");

    private static final Pattern ENTRY = Pattern.compile("(\\w[\\w.-]{0,252})=(/\\S+)");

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

    /** Returns the addresses by name, with the aliases of those names. */
    SortedMap<String, String> addTo(SortedMap<String, String> addresses) {
        if (text.isEmpty()) {
            return addresses;
        }
        var all = new TreeMap<>(addresses);
        targets().forEach((alias, name) -> all.computeIfAbsent(alias, absent -> addresses.get(name)));
        return all;
    }
}
