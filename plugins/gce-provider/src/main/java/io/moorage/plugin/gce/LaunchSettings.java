package io.moorage.plugin.gce;

import io.moorage.api.Resources;
import io.moorage.api.machine.MachineType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The settings that describe an instance. Those of a machine type override those of its pool. */
final class LaunchSettings {
    static final String MACHINE_TYPE = "machineType";
    static final String IMAGE = "image";
    static final String DISK_TYPE = "diskType";
    static final String SUBNETWORK = "subnetwork";
    static final String EXTERNAL_IP = "externalIp";
    static final String NETWORK_TAGS = "networkTags";
    static final String SERVICE_ACCOUNT = "serviceAccount";
    static final String ACCELERATOR = "accelerator";
    static final String BOOT_SCRIPT = "bootScript";

    /** Quoting can make it four times as long, and a metadata value holds 256 KiB. */
    static final int BOOT_SCRIPT_LENGTH_MAX = 32 * 1024;

    private static final String NAME = "[a-z]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final String PROJECT = "projects/[a-z0-9.:-]+/";
    private static final Map<String, Format> FORMATS = Map.of(
            MACHINE_TYPE, new Format(NAME, "a machine type, such as n2-standard-4"),
            IMAGE,
                    new Format(
                            "(%s)?global/images/(family/)?%s".formatted(PROJECT, NAME),
                            "a path such as projects/debian-cloud/global/images/family/debian-13"),
            DISK_TYPE, new Format(NAME, "a disk type, such as pd-balanced"),
            SUBNETWORK,
                    new Format(
                            "(%sregions/%s/subnetworks/)?%s".formatted(PROJECT, NAME, NAME),
                            "a name, or a path such as projects/P/regions/R/subnetworks/NAME"),
            EXTERNAL_IP, new Format("true|false", "true or false"),
            NETWORK_TAGS, new Format("%s(,%s){0,63}".formatted(NAME, NAME), "lower-case names, separated by commas"),
            SERVICE_ACCOUNT, new Format("[\\w.-]+@[\\w.-]+", "the email address of a service account"),
            ACCELERATOR, new Format(NAME, "an accelerator type, such as nvidia-tesla-t4"),
            BOOT_SCRIPT,
                    new Format(
                            "[^\\x00]{0,%d}".formatted(BOOT_SCRIPT_LENGTH_MAX),
                            "up to %d characters without NUL".formatted(BOOT_SCRIPT_LENGTH_MAX)));

    private record Format(String regex, String expected) {}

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
            var settings = new LaunchSettings(pool, type);
            if (settings.get(MACHINE_TYPE).isEmpty()) {
                problems.add(
                        "Type '%s' needs the setting 'machineType', such as n2-standard-4.".formatted(type.name()));
            }
            if (settings.get(ACCELERATOR).isPresent() && type.resources().units(Resources.GPUS) < 1) {
                problems.add("Type '%s' has an 'accelerator'. Put their number in its resource 'gpus'."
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
            var format = FORMATS.get(name);
            if (!known.contains(name)) {
                problems.add("Setting '%s'%s is unknown. Use %s.".formatted(name, owner, String.join(", ", known)));
            } else if (format != null && !value.matches(format.regex())) {
                problems.add("Setting '%s'%s must be %s.".formatted(name, owner, format.expected()));
            }
        });
        return problems;
    }
}
