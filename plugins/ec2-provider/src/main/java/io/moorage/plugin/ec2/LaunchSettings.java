package io.moorage.plugin.ec2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.StartupScript;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The settings that describe an instance. Those of a machine type override those of its pool. */
final class LaunchSettings {
    static final String TEMPLATE = "launchTemplate";
    static final String TEMPLATE_VERSION = "launchTemplateVersion";
    static final String INSTANCE_TYPE = "instanceType";
    static final String SUBNET = "subnetId";
    static final String BOOT_SCRIPT = "bootScript";

    /** Leaves room in the user data for the agent's command. */
    static final int BOOT_SCRIPT_BYTES_MAX = 12 * 1024;

    private static final Map<String, Format> FORMATS = Map.of(
            TEMPLATE, new Format("[a-zA-Z0-9()./_-]{3,128}", "the name or ID of a launch template"),
            TEMPLATE_VERSION, new Format("[1-9][0-9]{0,9}|\\$Latest|\\$Default", "a number, $Latest or $Default"),
            INSTANCE_TYPE, new Format("[a-z0-9-]+\\.[a-z0-9-]+", "an instance type, such as m7i.large"),
            SUBNET, new Format("subnet-[0-9a-f]+", "the ID of one subnet"),
            BOOT_SCRIPT, new Format("[^\\x00]*", "text without NUL characters"));

    private record Format(Pattern pattern, String expected) {
        Format(String regex, String expected) {
            this(Pattern.compile(regex), expected);
        }
    }

    private final Map<String, String> values;

    LaunchSettings(Map<String, String> pool, MachineType type) {
        values = new HashMap<>(pool);
        values.putAll(type.settings());
    }

    Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Returns messages without the values, because any setting may come from a secret. */
    static List<String> problems(Map<String, String> pool, List<MachineType> types) {
        var problems = new ArrayList<>(problems(pool, Account.NAMES, ""));
        for (var type : types) {
            problems.addAll(problems(type.settings(), Set.of(), " of type '%s'".formatted(type.name())));
            if (new LaunchSettings(pool, type).get(TEMPLATE).isEmpty()) {
                problems.add("Type '%s' has no launch template. Set 'launchTemplate' on the pool or the type."
                        .formatted(type.name()));
            }
        }
        return problems;
    }

    private static List<String> problems(Map<String, String> settings, Set<String> otherNames, String owner) {
        var known = new TreeSet<>(FORMATS.keySet());
        known.addAll(otherNames);
        var problems = new ArrayList<String>();
        new TreeMap<>(settings).forEach((name, value) -> {
            var setting = "Setting '%s'%s".formatted(name, owner);
            var format = FORMATS.get(name);
            if (!known.contains(name)) {
                problems.add("%s is unknown. Use %s.".formatted(setting, String.join(", ", known)));
            } else if (format != null && !format.pattern().matcher(value).matches()) {
                problems.add("%s must be %s.".formatted(setting, format.expected()));
            } else if (name.equals(BOOT_SCRIPT)
                    && StartupScript.quote(value).getBytes(UTF_8).length > BOOT_SCRIPT_BYTES_MAX) {
                problems.add("%s exceeds %d bytes when quoted. Let it download a longer script."
                        .formatted(setting, BOOT_SCRIPT_BYTES_MAX));
            }
        });
        return problems;
    }
}
