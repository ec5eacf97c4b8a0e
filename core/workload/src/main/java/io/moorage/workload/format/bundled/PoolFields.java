package io.moorage.workload.format.bundled;

import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.NotifyField;
import java.time.Duration;
import java.util.List;

/** The fields of node pools. */
final class PoolFields {
    private static final int TYPES_MAX = 50;
    private static final int MACHINES_MAX = 1000;
    private static final int ENTRIES_MAX = 64;
    private static final double AMOUNT_MAX = 1e12;
    private static final double PRICE_MAX = 1e9;
    private static final Duration WEEK = Duration.ofDays(7);

    private static final List<Field> TYPE = List.of(
            Field.number("cpus", 0.001, AMOUNT_MAX, "The CPUs that the machine's agent offers.")
                    .required(),
            Field.size("mem", 0.001, "The memory that it offers.").required(),
            Field.size("disk", 0, "The disk space that it offers.").byDefault("0MiB"),
            Field.number("gpus", 0, AMOUNT_MAX, "The number of whole GPUs that it offers.")
                    .byDefault(0),
            Field.number("resources", 0, AMOUNT_MAX, "The amounts of its custom resources by name.")
                    .map("NAME", ENTRIES_MAX),
            Field.number("pricePerHour", 0, PRICE_MAX, "The price of one machine, in the same currency for all pools.")
                    .required(),
            Field.flag(
                    "interruptible",
                    "Whether the provider may take the machine back, as with spot instances. Only workloads that opt in use it."),
            Field.text("settings", "The provider's settings for this type, which override those of the pool.")
                    .map("NAME", ENTRIES_MAX));

    static final FieldTable TABLE = new FieldTable(
            "pool",
            List.of(
                    Field.text(
                            "role",
                            Cursor.NAME_LENGTH_MAX,
                            "The role that owns the pool's secrets; it does not limit who uses the machines. A pool with secrets cannot use '*'."),
                    Field.text(
                                    "provider",
                                    Cursor.NAME_LENGTH_MAX,
                                    "The provider that starts the machines, such as local, command, ec2 or gce. It is fixed while the pool has machines.")
                            .required(),
                    Field.text(
                                    "settings",
                                    "The provider's settings, which 'moor fields pool' lists. While the pool has machines, changing its settings, secrets or role needs --force.")
                            .map("NAME", ENTRIES_MAX),
                    Field.text("secrets", "Further settings, each with the name of the secret that holds its value.")
                            .map("NAME", ENTRIES_MAX),
                    Field.object(
                                    "types",
                                    "The types of machine that the pool may rent. A name has up to 24 lower-case letters, digits, '.' and '-'.",
                                    TYPE)
                            .map("NAME", TYPES_MAX)
                            .required(),
                    Field.text(
                                    "attributes",
                                    "The agents' attributes, for constraints. No name can start with 'moorage.'.")
                            .map("NAME", ENTRIES_MAX),
                    Field.text(
                            "domain",
                            Cursor.NAME_LENGTH_MAX,
                            "The agents' REGION/ZONE, such as eu/eu-1a. It needs masters with --domain."),
                    Field.choice("runtimes", List.of("process", "docker"), "What the machines can run.")
                            .list(ENTRIES_MAX)
                            .byDefault(List.of("process", "docker")),
                    Field.integer("min", 0, MACHINES_MAX, "The number of machines to keep even when they are idle.")
                            .byDefault(0),
                    Field.integer("max", 0, MACHINES_MAX, "The largest number of machines.")
                            .required(),
                    Field.number("budgetPerHour", 0, PRICE_MAX, "The limit on the sum of the machines' hourly prices."),
                    Field.duration("idle", Duration.ZERO, WEEK, "How long a machine may be idle before it is returned.")
                            .byDefault("5m")
                            .formerly("idleSeconds"),
                    Field.duration(
                                    "joinTimeout",
                                    Duration.ofSeconds(10),
                                    Duration.ofDays(1),
                                    "How long a machine may take to join before it is terminated.")
                            .byDefault("10m")
                            .formerly("joinTimeoutSeconds"),
                    Field.duration(
                                    "notice",
                                    Duration.ZERO,
                                    Duration.ofHours(1),
                                    "How long the provider's interruption notice lasts.")
                            .byDefault("2m")
                            .formerly("noticeSeconds"),
                    Field.flag(
                            "rebalance",
                            "Whether service instances move to owned agents that have room, so that their machines can be returned."),
                    Field.duration(
                                    "removeAfter",
                                    Duration.ofSeconds(1),
                                    WEEK,
                                    "The time from the last 'moor run' after which the pool is removed as by 'moor rm'.")
                            .formerly("removeAfterSeconds"),
                    Field.flag(
                                    "terminateUnknown",
                                    "Terminates the machines that the pool reports as left running, although another cluster may use them. It acts once, and is not stored.")
                            .withoutDefault(),
                    NotifyField.FIELD));

    private PoolFields() {}
}
