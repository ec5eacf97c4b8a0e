package io.moorage.pools.model;

import io.moorage.api.FaultDomain;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.machine.ProviderAccount;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the definition of a pool. The result is valid only if the cursor has no problems afterwards. */
public final class PoolReader {
    /** Acts once and is not stored, or a copy that is restored from a backup would inherit it. */
    public static final String TERMINATE_UNKNOWN = "terminateUnknown";

    public static final int TYPES_MAX = 50;
    public static final int MACHINES_MAX = 1000;
    private static final int ENTRIES_MAX = 64;
    private static final int SECONDS_MAX = 7 * 24 * 3600;
    private static final double AMOUNT_MAX = 1e12;
    private static final double PRICE_MAX = 1e9;
    private static final Pattern TYPE_NAME = Pattern.compile("[a-z][a-z0-9.-]{0,23}");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_./-]+");
    private static final Pattern ATTRIBUTE_VALUE = Pattern.compile("[A-Za-z0-9_./-]{1,256}");

    private PoolReader() {}

    /** Reads a pool in the format {@code moorage: 1}, without its lifetime. */
    public static PoolSpec read(String id, Role role, Values pool) {
        var types = new ArrayList<PoolType>();
        pool.objectByName("types").forEach((name, type) -> {
            nameProblem(name, types).ifPresent(problem -> type.invalid("", "%s", problem));
            types.add(type(name, resources(type), type.cursor()));
        });
        return read(
                id,
                role,
                pool.cursor(),
                types,
                new Times(pool.duration("idle"), pool.duration("joinTimeout"), pool.optionalDuration("notice")));
    }

    /** Reads the older syntax: all fields but {@code kind}, {@code id}, {@code role} and the {@link #lifetime}. */
    public static PoolSpec read(String id, Role role, Cursor pool) {
        var times = new Times(
                Duration.ofSeconds(pool.integer("idleSeconds", 300, 0, SECONDS_MAX)),
                Duration.ofSeconds(pool.integer("joinTimeoutSeconds", 600, 10, 24 * 3600)),
                pool.integer("noticeSeconds", 0, 3600).map(Duration::ofSeconds));
        return read(id, role, pool, types(pool), times);
    }

    private record Times(Duration idle, Duration joinTimeout, Optional<Duration> notice) {}

    private static PoolSpec read(String id, Role role, Cursor pool, List<PoolType> types, Times times) {
        if (!pool.has("types")
                || (pool.get("types").isContainerNode() && pool.get("types").isEmpty())) {
            pool.invalidAt("types", "Must list at least one machine type.");
        }
        if (!id.matches("[a-z].*")) {
            pool.invalidAt("id", "Must start with a letter.");
        }
        var spec = new PoolSpec(
                account(id, role, pool),
                types,
                attributes(pool),
                domain(pool),
                runtimes(pool),
                pool.integer("min", 0, 0, MACHINES_MAX),
                pool.integer("max", MACHINES_MAX, 0, MACHINES_MAX),
                times.idle(),
                times.joinTimeout(),
                pool.has("budgetPerHour")
                        ? Optional.of(pool.number("budgetPerHour", 0, 0, PRICE_MAX))
                        : Optional.empty(),
                times.notice(),
                pool.bool("rebalance", false));
        if (!pool.has("max")) {
            pool.invalidAt("max", "Is required. Set the largest number of machines that the pool may rent.");
        } else if (spec.min() > spec.max()) {
            pool.invalidAt("min", "Must not exceed 'max' (%d).", spec.max());
        }
        double least = spec.min()
                * spec.types().stream()
                        .mapToDouble(PoolType::pricePerHour)
                        .min()
                        .orElse(0);
        if (spec.budgetPerHour().filter(budget -> budget < least - 1e-9).isPresent()) {
            pool.invalidAt(
                    "budgetPerHour",
                    "Does not pay for %d machines of the cheapest type. Raise it, or lower 'min'.",
                    spec.min());
        }
        return spec;
    }

    /** Reads the time after which the pool removes itself. */
    public static Optional<Duration> lifetime(Cursor pool) {
        return pool.has("removeAfterSeconds")
                ? Optional.of(Duration.ofSeconds(pool.integer("removeAfterSeconds", SECONDS_MAX, 1, SECONDS_MAX)))
                : Optional.empty();
    }

    public static boolean terminatesUnknown(Cursor pool) {
        return pool.bool(TERMINATE_UNKNOWN, false);
    }

    private static ProviderAccount account(String id, Role role, Cursor pool) {
        var provider = pool.requiredText("provider", Cursor.NAME_LENGTH_MAX);
        if (!provider.isBlank() && !NAME.matcher(provider).matches()) {
            pool.invalidAt("provider", "Must be the name of a node provider, such as 'local'.");
        }
        var settings = scalars(pool, "settings");
        var secrets = pool.textByName("secrets", ENTRIES_MAX);
        secrets.forEach((setting, name) -> {
            SecretRules.nameProblem(name).ifPresent(problem -> pool.invalidAt("secrets", "%s", problem));
            if (settings.containsKey(setting)) {
                pool.invalidAt("secrets", "'%s' is also in 'settings'. Remove one of them.", Cursor.shorten(setting));
            }
        });
        if (!secrets.isEmpty() && role.equals(Role.DEFAULT)) {
            pool.invalidAt(
                    "role",
                    "Must name the role that owns the secrets. Any task in role '*' could read the secrets of '*'.");
        }
        return new ProviderAccount(provider, id, settings, role, secrets);
    }

    private static List<PoolType> types(Cursor pool) {
        var types = new ArrayList<PoolType>();
        for (var type : pool.objects("types", TYPES_MAX)) {
            var name = type.requiredText("name", Cursor.NAME_LENGTH_MAX);
            nameProblem(name, types)
                    .filter(any -> !name.isBlank())
                    .ifPresent(problem -> type.invalidAt("name", "%s", problem));
            if (!type.has("pricePerHour")) {
                type.invalidAt("pricePerHour", "Is required. Use 0 for a machine that costs nothing.");
            }
            var amounts = amounts(type);
            if (!amounts.containsKey(Resources.CPUS) || !amounts.containsKey(Resources.MEM)) {
                type.invalidAt("resources", "Must have positive 'cpus' and 'mem'.");
            }
            if (amounts.getOrDefault(Resources.GPUS, 0.0) % 1 != 0) {
                type.invalidAt("resources", "'gpus' must be a whole number.");
            }
            types.add(type(name, amounts, type));
            type.rejectUnknown();
        }
        return types;
    }

    private static Optional<String> nameProblem(String name, List<PoolType> earlier) {
        if (!TYPE_NAME.matcher(name).matches()) {
            return Optional.of("Must have up to 24 lower-case letters, digits, '.' and '-', and start with a letter.");
        }
        return Optional.of("Another type has this name. '.' and '-' count as equal.")
                .filter(any -> earlier.stream()
                        .anyMatch(type -> type.name().replace('.', '-').equals(name.replace('.', '-'))));
    }

    private static PoolType type(String name, Map<String, Double> resources, Cursor type) {
        return new PoolType(
                name,
                resources,
                type.number("pricePerHour", 0, 0, PRICE_MAX),
                type.bool("interruptible", false),
                scalars(type, "settings"));
    }

    private static Map<String, Double> resources(Values type) {
        var amounts = amounts(type.cursor());
        Map.of(
                        Resources.CPUS, type.number(Resources.CPUS),
                        Resources.MEM, type.mib(Resources.MEM),
                        Resources.DISK, type.mib(Resources.DISK),
                        Resources.GPUS, type.number(Resources.GPUS))
                .forEach((name, amount) -> {
                    if (amounts.containsKey(name)) {
                        type.invalid(
                                "resources/" + name, "Must not be in 'resources', which is only for custom resources.");
                    } else if (amount > 0) {
                        amounts.put(name, amount);
                    }
                });
        if (type.number(Resources.GPUS) % 1 != 0) {
            type.invalid(Resources.GPUS, "Must be a whole number.");
        }
        return amounts;
    }

    private static Map<String, Double> amounts(Cursor type) {
        var amounts = new TreeMap<String, Double>();
        type.entries("resources", ENTRIES_MAX).forEach((name, value) -> {
            if (!NAME.matcher(name).matches() || name.equals(Resources.PORTS)) {
                value.invalid("Must be a scalar resource whose name has only letters, digits, '_', '.', '-' and '/'.");
            }
            value.asAmount(AMOUNT_MAX).filter(amount -> amount >= 0.001).ifPresent(amount -> amounts.put(name, amount));
        });
        return amounts;
    }

    private static Map<String, String> attributes(Cursor pool) {
        var attributes = scalars(pool, "attributes");
        attributes.forEach((name, value) -> {
            if (!NAME.matcher(name).matches() || !ATTRIBUTE_VALUE.matcher(value).matches()) {
                pool.invalidAt(
                        "attributes",
                        "The name and value of '%s' must have 1 to 256 letters, digits, '_', '.', '-' and '/'.",
                        Cursor.shorten(name));
            } else if (name.startsWith("moorage.")) {
                pool.invalidAt(
                        "attributes",
                        "Names that start with 'moorage.' are reserved. Rename '%s'.",
                        Cursor.shorten(name));
            }
        });
        return attributes;
    }

    private static Optional<FaultDomain> domain(Cursor pool) {
        var text = pool.text("domain", Cursor.NAME_LENGTH_MAX);
        if (text.isPresent() && !text.get().matches("[\\w.-]+/[\\w.-]+")) {
            pool.invalidAt("domain", "Must be REGION/ZONE, such as eu/eu-1a.");
            return Optional.empty();
        }
        return text.flatMap(FaultDomain::parse);
    }

    private static List<String> runtimes(Cursor pool) {
        var names =
                pool.has("runtimes") ? pool.texts("runtimes", ENTRIES_MAX, Cursor.NAME_LENGTH_MAX) : PoolSpec.RUNTIMES;
        if (names.isEmpty() || !PoolSpec.RUNTIMES.containsAll(names)) {
            pool.invalidAt("runtimes", "Must list 'process', 'docker' or both.");
        }
        return names;
    }

    /** Reads an object of strings, numbers and booleans as text. */
    private static Map<String, String> scalars(Cursor parent, String field) {
        var texts = new TreeMap<String, String>();
        parent.entries(field, ENTRIES_MAX).forEach((name, value) -> {
            if (value.node().isNumber() || value.node().isBoolean()) {
                texts.put(name, value.node().asText());
            } else {
                value.asText(Cursor.VALUE_LENGTH_MAX).ifPresent(text -> texts.put(name, text));
            }
        });
        return texts;
    }
}
