package io.moorage.workload.format.bundled;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Units;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.Confinement;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.RuntimeField;
import io.moorage.workload.spec.SpecLimits;
import io.moorage.workload.spec.TaskFields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The fields of services. */
final class ServiceFields {
    static final int INSTANCES_MAX = 50_000;
    private static final Duration HOUR = Duration.ofHours(1);

    private static final Field VOLUMES = Field.object(
                    "volumes",
                    "Directories to mount, by path. A relative path is in the sandbox.",
                    Field.merge(
                            TaskFields.VOLUME,
                            Field.size(
                                            "size",
                                            1,
                                            "Creates the named volume, or lets it grow; without a size, it must exist. Without a name, each instance gets its own, named after the service and the path.")
                                    .formerly("persistent"),
                            Field.flag(
                                            "perInstance",
                                            "Whether each instance has its own named volume: NAME-0, NAME-1 and so on. Otherwise all share one, on one agent.")
                                    .withoutDefault(),
                            Field.text(
                                    "shared",
                                    "With containers, the name under which they share the directory. Without a size, it is temporary.")))
            .shortFor("size")
            .map("PATH", SpecLimits.VOLUMES_MAX);

    private static final List<Field> PROGRAM = Field.merge(
            TaskFields.PROGRAM,
            VOLUMES,
            Field.object(
                            "limits",
                            "Limits that let a task use more than it reserves.",
                            Field.number("cpus", 0.001, SpecLimits.AMOUNT_MAX, "The most CPUs that a task may use.")
                                    .or("unlimited"),
                            Field.size("mem", 0, "The most memory that a task may use.")
                                    .or("unlimited"))
                    .formerly("resourceLimits"));

    /** The task fields that all containers of an instance have in common. */
    private static final Set<String> WHOLE_POD = Set.of(Confinement.FIELD.name(), RuntimeField.FIELD.name());

    private static final Field CONTAINERS = Field.object(
                    "containers",
                    "The containers of each instance by name, which share an agent and a network. The service's task fields are their defaults; ports and checks belong to a container.",
                    Stream.of(
                                    List.of(Field.choice(
                                                    "kind",
                                                    List.of("main", "init", "sidecar"),
                                                    "An init container runs to completion before the others. A sidecar stops after the main ones.")
                                            .byDefault("main")),
                                    PROGRAM.stream()
                                            .filter(field -> !WHOLE_POD.contains(field.name()))
                                            .toList(),
                                    PortFields.ALL,
                                    List.of(
                                            Field.duration("timeout", 1, "The time limit of an init container.")
                                                    .or("never")
                                                    .byDefault(
                                                            "10m for an init container",
                                                            one -> ifKind(one, "init", "10m")),
                                            Field.choice(
                                                            "restart",
                                                            List.of("alone", "instance"),
                                                            "Whether a failed sidecar restarts alone, or the whole instance is replaced.")
                                                    .byDefault(
                                                            "alone for a sidecar",
                                                            one -> ifKind(one, "sidecar", "alone")),
                                            Field.choice(
                                                    "start",
                                                    List.of("with-main", "first"),
                                                    "When a sidecar starts. With 'first', the other containers wait for its process to start, so init containers can use it. By default, with the main ones.")))
                            .flatMap(List::stream)
                            .toList())
            .map("NAME", 32)
            .inheriting(PROGRAM.stream()
                    .filter(field -> !Set.of("command", "user").contains(field.name()))
                    .filter(field -> !WHOLE_POD.contains(field.name()))
                    .toList());

    private static final Field UPDATE = Field.object(
                    "update",
                    "How a new version replaces the instances.",
                    Field.percent("keep", 0, 1, "The part of the instances that keeps working.")
                            .byDefault(
                                    "100%, or 50% with writable volumes",
                                    service -> Optional.of(stopsFirst(service) ? "50%" : "100%"))
                            .formerly("minimumHealthCapacity"),
                    Field.percent("surge", 0, 1, "The part of the instances that may run in addition.")
                            .byDefault(
                                    "100%, or 0% with writable volumes",
                                    service -> Optional.of(stopsFirst(service) ? "0%" : "100%"))
                            .formerly("maximumOverCapacity", "maxSurge"),
                    Field.duration(
                                    "warmup",
                                    0,
                                    "How long a healthy new instance gets no traffic while old ones serve, so that an early crash loses no request.")
                            .byDefault("5s"),
                    Field.duration(
                                    "healthyFor",
                                    0,
                                    "How long a new instance must then serve before it replaces an old one.")
                            .byDefault("10s")
                            .formerly("minHealthySeconds"),
                    Field.integer(
                                    "failures",
                                    0,
                                    5,
                                    "The failures of new instances at which the update fails, or 0 for no limit.")
                            .byDefault(3),
                    Field.percent(
                                    "errors",
                                    0,
                                    1,
                                    "By how many percentage points the new version's 5xx responses must exceed the previous version's for the update to fail.")
                            .or("ignore")
                            .byDefault(Units.percent(BundledFields.ERROR_MARGIN)),
                    Field.duration(
                                    "timeout",
                                    1,
                                    "The time without a further available instance after which the update fails.")
                            .or("never")
                            .byDefault("5m")
                            .formerly("progressDeadlineSeconds", "deadline"),
                    Field.flag("rollback", "Whether a failed update returns to the last healthy version.")
                            .byDefault(true)
                            .formerly("autoRollback"),
                    Field.integer(
                                    "canaries",
                                    0,
                                    INSTANCES_MAX,
                                    "The new instances that run beside the old ones until 'moor promote'.")
                            .byDefault(0),
                    Field.integer(
                            "canaryPercent",
                            1,
                            99,
                            "The canaries' share of the proxies' requests. If omitted, all instances get equal shares."),
                    Field.flag(
                            "autoPromote", "Whether the update continues by itself once all canaries are available."))
            .byDefault(Map.of())
            .formerly("upgradeStrategy", "strategy");

    private static final List<Field> SERVICE = List.of(
            Field.flag(
                    "everyAgent",
                    "Whether one instance runs on each agent that meets the constraints. It cannot be changed later."),
            ScaleFields.FIELD,
            Field.integer("instances", 0, INSTANCES_MAX, "The number of instances.")
                    .byDefault(
                            "1",
                            service -> Optional.of(1)
                                    .filter(one -> !service.has("scale")
                                            && !service.path("everyAgent").asBoolean()))
                    .formerly("replicas", "count", "scaling"),
            UPDATE,
            Field.duration(
                            "stopDelay",
                            Duration.ZERO,
                            HOUR,
                            "The time between withdrawing an instance's address and SIGTERM, for clients that cache addresses.")
                    .byDefault("0s")
                    .formerly("shutdownDelaySeconds"),
            Field.object(
                            "backoff",
                            "The delay before a failed instance is launched again.",
                            Field.duration(
                                            "first",
                                            Duration.ofMillis(1),
                                            Duration.ofDays(3650),
                                            "The delay after a first failure.")
                                    .or("none")
                                    .byDefault("1s"),
                            Field.number("factor", 1, 1000, "The factor by which each further failure increases it.")
                                    .byDefault(2),
                            Field.duration("max", Duration.ofMillis(1), Duration.ofDays(3650), "The longest delay.")
                                    .or("none")
                                    .byDefault("1m"))
                    .shortFor("first")
                    .byDefault(Map.of())
                    .formerly("backoffSeconds", "backoffFactor", "maxLaunchDelaySeconds"),
            Field.duration(
                            "lostAfter",
                            0,
                            "When an instance on an unreachable agent is replaced. An only instance is replaced 30s later, after an agent that knows that it is cut off has stopped it; others may still be running.")
                    .or("never")
                    .byDefault(
                            "0s, or never with named volumes",
                            service -> Optional.of(
                                    hasOwnVolumes(service) || hasVolume(service, volume -> volume.has("name"))
                                            ? "never"
                                            : "0s"))
                    .formerly("unreachableStrategy"),
            Field.choice(
                    "onVolumeLoss",
                    List.of("hold", "replace"),
                    "With 'replace', the volumes without a name have 'recover: {empty: true}'."),
            Field.text(
                            "after",
                            Cursor.NAME_LENGTH_MAX,
                            "The workloads that are deployed first when they change together. A name without a slash is in the service's own group.")
                    .list(128)
                    .formerly("dependencies", "depends_on"),
            Field.text(
                            "visibleTo",
                            Cursor.NAME_LENGTH_MAX,
                            "Other roles that see the service's name and addresses, or '*' for all. A team can share only IDs of its own, such as TEAM/db.")
                    .list(32),
            Field.flag(
                            "preferRegion",
                            "Whether connections to the service's name go to instances in the caller's region, while one of them accepts.")
                    .withoutDefault(),
            Field.text("labels", "Labels with text values.").map("NAME", 256),
            Field.object(
                            "overhead",
                            "With containers, resources that each instance reserves in addition.",
                            Field.number("cpus", 0, SpecLimits.CPUS_MAX, "The additional CPUs.")
                                    .byDefault(0),
                            Field.size("mem", 0, "The additional memory.").byDefault("0MiB"),
                            Field.size("disk", 0, "The additional disk.").byDefault("0MiB"))
                    .formerly("executorResources"),
            NotifyField.FIELD,
            Field.rejected("revocable", "Services always run on regular resources."),
            Field.rejected("outputs", "Only a job has outputs. Use a volume."),
            Field.rejected("schedule", "Only a job or workflow has a schedule. Write 'kind: job'."),
            Field.rejected(
                    "remoteRegions", "A service reaches other regions through a constraint on @region or @zone."));

    static final FieldTable TABLE = new FieldTable(
            "service",
            Stream.of(
                            List.of(Field.text(
                                            "id",
                                            180,
                                            "A path such as shop/web, of lowercase letters, digits, dots and dashes.")
                                    .required()
                                    .formerly("name")),
                            PROGRAM,
                            PortFields.ALL,
                            List.of(CONTAINERS),
                            TaskFields.PLACEMENT,
                            SERVICE)
                    .flatMap(List::stream)
                    .toList());

    private ServiceFields() {}

    private static Optional<String> ifKind(JsonNode container, String kind, String value) {
        return Optional.of(value).filter(any -> container.path("kind").asText().equals(kind));
    }

    private static boolean hasOwnVolumes(JsonNode service) {
        return hasVolume(service, volume -> volume.has("size") && !volume.has("name"));
    }

    private static boolean stopsFirst(JsonNode service) {
        return hasOwnVolumes(service)
                || hasVolume(
                        service,
                        volume -> volume.has("name")
                                && (!volume.path("readOnly").asBoolean()
                                        || volume.path("perInstance").asBoolean()));
    }

    private static boolean hasVolume(JsonNode service, Predicate<JsonNode> test) {
        return Stream.concat(Stream.of(service), service.path("containers").valueStream())
                .flatMap(task -> task.path("volumes").valueStream())
                .anyMatch(test);
    }
}
