package io.moorage.service.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import io.moorage.api.ConfigFile;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.Role;
import io.moorage.api.TaskLimits;
import io.moorage.api.VolumeMount;
import io.moorage.api.WorkloadIds;
import io.moorage.service.model.AddressVariables;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.AppOptions;
import io.moorage.service.model.AppRoles;
import io.moorage.service.model.Autoscale;
import io.moorage.service.model.Behavior;
import io.moorage.service.model.HealthCheckDefinition;
import io.moorage.service.model.Networking;
import io.moorage.service.model.PodDefinition;
import io.moorage.service.model.ProcessOptions;
import io.moorage.service.model.ProxyLabelWriter;
import io.moorage.service.model.Routing;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.Confinement;
import io.moorage.workload.spec.ContainerSpec;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.RuntimeField;
import io.moorage.workload.spec.SecretSpec;
import io.moorage.workload.spec.TaskCommand;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskOptions;
import io.moorage.workload.spec.TaskSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Reads a service in the format {@code moorage: 1} into the model. Stored services are read with it too, so it must keep accepting them. */
public final class ServiceReader {
    /** The name of the port in the field {@code port}. In a container, that port has the container's name. */
    static final String PORT_NAME = "default";

    private final Values service;
    private final AppId id;
    private final SortedMap<String, String> labels;
    private final Optional<Integer> canaryPercent;
    private final Volumes volumes = new Volumes();

    private ServiceReader(Values service, AppId id) {
        this.service = service;
        this.id = id;
        labels = new TreeMap<>(service.textByName("labels"));
        canaryPercent = service.object("update").flatMap(update -> CanaryShare.read(update, labels));
    }

    /** Returns the service, or empty if an error was reported. It adds the names of volumes to the definition. */
    public static Optional<AppDefinition> read(Values service) {
        nameVolumes(service);
        return readAsGiven(service);
    }

    /** Like {@link #read}, but volumes stay persistent ones if the service uses them in a way that named volumes do not allow. */
    public static Optional<AppDefinition> readExisting(Values service) {
        if (!new ShortVolumes(service.json()).any()) {
            return readAsGiven(service);
        }
        return read(BundledFields.service().read(service.json(), new Problems(Dialect.NATIVE)))
                .or(() -> readAsGiven(service));
    }

    private static void nameVolumes(Values service) {
        var volumes = new ShortVolumes(service.json());
        volumes.partialMount()
                .ifPresent(path -> service.invalid(
                        "volumes", "'%s' mounts only a part of a volume. Give it a volume of its own.", path));
        volumes.expand();
    }

    private static Optional<AppDefinition> readAsGiven(Values service) {
        var id = AppId.parse(service.text("id"));
        if (id.isEmpty()) {
            service.invalid("id", "Invalid ID: %s.", AppId.problem(service.text("id")));
            return Optional.empty();
        }
        // Only Marathon's syntax resolves such segments.
        if (!id.get().value().equals(service.text("id").replaceFirst("^/?", "/"))) {
            service.invalid("id", "%s", WorkloadIds.AMBIGUOUS_SEGMENT);
            return Optional.empty();
        }
        var reader = new ServiceReader(service, id.get());
        var app = service.has("containers") ? reader.readPod() : reader.readApp();
        Policies.check(service, app);
        app.labels().keySet().stream()
                .filter(ProxyLabelWriter::hasField)
                .forEach(name ->
                        service.invalid("labels/" + name, "Use 'routes', 'publish' and 'proxy' in this format."));
        int chars = service.json().toString().length();
        if (chars > AppLimits.DEFINITION_CHARS_MAX) {
            service.invalid(
                    "",
                    "The definition is too large: %d characters (limit %d). Move large content into files.",
                    chars,
                    AppLimits.DEFINITION_CHARS_MAX);
        }
        return Optional.of(app).filter(any -> service.isValid());
    }

    /** Reads a definition that is known to be valid, or throws {@link IllegalArgumentException}. */
    public static AppDefinition readStored(JsonNode definition) {
        var values = BundledFields.service().read(definition);
        var app = readExisting(values);
        values.requireValid();
        return app.orElseThrow();
    }

    private AppDefinition readApp() {
        if (service.has("overhead")) {
            service.invalid("overhead", "Needs 'containers'.");
        }
        var spec = spec(service);
        var ports = new PortReader(spec.network().mode(), labels);
        var own = ports.read(service, PORT_NAME);
        volumes.read(service);
        return task(
                service,
                spec,
                ports.networking(),
                own,
                options(Optional.empty(), limits(service, spec.sizes()), ports));
    }

    private AppDefinition readPod() {
        Stream.of("command", "port", "ports", "routes", "ready")
                .filter(service::has)
                .forEach(field -> service.invalid(field, "With 'containers', this field belongs to one of them."));
        if (service.object("health").isPresent()
                || !service.json().path("publish").equals(BooleanNode.FALSE)) {
            service.invalid("containers", "'health' and 'publish' belong to one of the containers.");
        }
        var given = service.objectByName("containers");
        var specs = given.values().stream().map(this::spec).toList();
        var ports = new PortReader(specs.getFirst().network().mode(), labels);
        var owned = new ArrayList<List<Integer>>();
        given.forEach((name, container) -> {
            owned.add(ports.read(container, name));
            volumes.readShared(container);
        });
        var containers = new ArrayList<PodDefinition.Container>();
        given.forEach((name, container) -> containers.add(container(
                name, container, specs.get(containers.size()), ports.networking(), owned.get(containers.size()))));
        var readiness = containers.stream()
                .flatMap(one -> one.task().lifecycle().rollout().readiness().stream())
                .toList();
        if (readiness.size() > 1) {
            service.invalid("containers", "Only one container can have 'ready'.");
        }
        if (containers.stream().noneMatch(one -> one.kind() == GroupMemberKind.MAIN)) {
            service.invalid("containers", "Needs at least one main container. Remove 'kind' from one.");
        }
        if (ports.networking().mode() != NetworkSpec.Mode.HOST
                && specs.stream()
                                .map(spec -> spec.image().isPresent())
                                .distinct()
                                .count()
                        > 1) {
            service.invalid(
                    "network",
                    "Processes and images can share only the host's network. Give every container an image.");
        }
        var overhead = service.object("overhead")
                .map(extra -> new Sizes(extra.number("cpus"), extra.mib("mem"), extra.mib("disk")))
                .orElse(new Sizes(0, 0, 0));
        var spec = wholePod(specs, PodDefinition.total(containers, overhead));
        var pod = new PodDefinition(JsonText.object(), containers, overhead);
        return definition(
                spec,
                ports.networking(),
                List.of(),
                Policies.read(service, Optional.empty(), readiness.stream().findFirst(), spec.sizes()),
                options(Optional.of(pod), TaskLimits.NONE, ports));
    }

    /** Returns a task that is placed as an instance must be. Its command never runs. */
    private TaskSpec wholePod(List<TaskSpec> specs, Sizes total) {
        var first = specs.getFirst();
        var mounts = specs.stream().flatMap(spec -> spec.mounts().stream()).toList();
        if (mounts.stream().map(NamedMount::name).distinct().count() > VolumeMount.PER_TASK_MAX) {
            service.invalid(
                    "containers", "Together they may mount at most %d named volumes.", VolumeMount.PER_TASK_MAX);
        }
        NamedMount.conflict(mounts).ifPresent(problem -> service.invalid("containers", "%s", problem));
        var image = specs.stream().flatMap(spec -> spec.image().stream()).findFirst();
        return new TaskSpec(
                TaskCommand.ofShell("pod"),
                Map.of(),
                List.of(),
                service.optionalText("user"),
                Optional.empty(),
                image.map(
                        name -> new ContainerSpec(ContainerSpec.Type.DOCKER, name, false, false, List.of(), List.of())),
                first.network(),
                total,
                first.claim(),
                first.constraints(),
                SecretSpec.NONE,
                new TreeMap<>(),
                first.machines(),
                new TaskOptions(
                                List.of(),
                                NotifyField.read(service),
                                Optional.empty(),
                                first.options().origin(),
                                Optional.empty(),
                                List.of(),
                                Optional.empty(),
                                List.of())
                        .withMounts(mounts)
                        .withConfinement(Confinement.read(service))
                        .withRuntime(RuntimeField.read(service))
                        .withSteps(specs.stream()
                                .flatMap(spec -> spec.options().steps().stream())
                                .distinct()
                                .toList())
                        .withModels(specs.stream()
                                .flatMap(spec -> spec.options().models().stream())
                                .distinct()
                                .toList())
                        .withPython(specs.stream()
                                .flatMap(spec -> spec.options().python().stream())
                                .findFirst()));
    }

    private PodDefinition.Container container(
            String name, Values container, TaskSpec spec, Networking networking, List<Integer> own) {
        PodDefinition.nameProblem(id, name).ifPresent(problem -> container.invalid("", "%s", problem));
        var kind = GroupMemberKind.valueOf(container.text("kind").toUpperCase(Locale.ROOT));
        if (kind == GroupMemberKind.INIT
                && (!own.isEmpty()
                        || container.object("health").isPresent()
                        || container.has("ready")
                        || spec.files().values().stream().anyMatch(ConfigFile::restarts))) {
            container.invalid(
                    "", "An init container runs to completion, so it has no ports, checks or files that restart it.");
        }
        if (container.has("timeout") && kind != GroupMemberKind.INIT) {
            container.invalid("timeout", "Only an init container has a time limit.");
        }
        if (container.has("restart") && kind != GroupMemberKind.SIDECAR) {
            container.invalid("restart", "Only a sidecar can restart alone.");
        }
        if (container.has("start") && kind != GroupMemberKind.SIDECAR) {
            container.invalid("start", "Only a sidecar can choose when it starts.");
        }
        var options = new AppOptions(
                Optional.empty(),
                Optional.empty(),
                new ProcessOptions(limits(container, spec.sizes()), false, Optional.empty()),
                List.of(),
                List.of(),
                false,
                List.of(),
                Map.of(),
                Optional.empty(),
                false,
                Routing.DEFAULT,
                Behavior.standard(AddressVariables.ofContainer(labels, hasHostVariable(networking)), Map.of()));
        return new PodDefinition.Container(
                name,
                kind,
                task(container, spec, networking, own, options),
                own,
                volumes.directories(container),
                container.optionalDuration("timeout"),
                container.is("restart", "alone"),
                container.is("start", "first"));
    }

    private TaskSpec spec(Values task) {
        // The engine checks templates at submission, because the variables depend on the whole service.
        var spec = TaskFields.read(task, name -> true);
        if (!task.has("image")
                && !spec.command().shell()
                && spec.command().arguments().isEmpty()) {
            task.invalid("", "Needs 'command', 'image' or both.");
        }
        int chars = spec.env().entrySet().stream()
                .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
        if (chars > AppLimits.ENV_CHARS_MAX) {
            task.invalid(
                    "env",
                    "Too large: %d characters (limit %d). Move some variables into a file.",
                    chars,
                    AppLimits.ENV_CHARS_MAX);
        }
        return spec;
    }

    private AppDefinition task(
            Values task, TaskSpec spec, Networking networking, List<Integer> own, AppOptions options) {
        var lifecycle = Policies.read(
                service,
                Optional.of(task.seconds("stopTimeout")),
                Checks.readReady(task, networking, own),
                spec.sizes());
        return definition(spec, networking, Checks.readHealth(task, networking, own), lifecycle, options);
    }

    private AppDefinition definition(
            TaskSpec spec,
            Networking networking,
            List<HealthCheckDefinition> checks,
            AppDefinition.Lifecycle lifecycle,
            AppOptions options) {
        var role = Optional.of(spec.claim().role()).filter(named -> !named.equals(Role.DEFAULT));
        int instances = service.optionalInteger("instances")
                .or(() -> lifecycle.autoscale().map(Autoscale::minAwake))
                .orElse(1);
        var group = id.value().substring(0, id.value().lastIndexOf('/') + 1);
        var after = service.texts("after").stream()
                .map(name -> name.contains("/") ? name.replaceFirst("^(?![/.])", "/") : group + name)
                .distinct()
                .toList();
        return new AppDefinition(
                id,
                spec,
                instances,
                networking,
                checks,
                Policies.backoff(service),
                lifecycle,
                labels,
                new AppRoles(role, List.of()),
                after,
                options);
    }

    private AppOptions options(Optional<PodDefinition> pod, TaskLimits limits, PortReader ports) {
        var visibleTo = service.texts("visibleTo").stream()
                .map(name -> RoleClaim.readRole(name, problem -> service.invalid("visibleTo", "%s", problem)))
                .distinct()
                .toList();
        var persistent = volumes.persistent();
        return new AppOptions(
                pod,
                Optional.empty(),
                new ProcessOptions(limits, false, Optional.empty()),
                List.of(),
                persistent,
                service.flag("everyAgent"),
                visibleTo,
                Map.of(),
                persistent.isEmpty()
                        ? Optional.empty()
                        : Optional.of(service.is("onVolumeLoss", "replace") ? "replace" : "hold"),
                service.flag("preferRegion"),
                ports.routing(canaryPercent),
                Behavior.standard(
                        AddressVariables.ofApp(
                                labels, hasHostVariable(ports.networking()), AddressVariables.Port.LISTENING),
                        labels));
    }

    /** Many images listen on HOST, which a container with its own network cannot do. */
    private static boolean hasHostVariable(Networking networking) {
        return networking.mode() == NetworkSpec.Mode.HOST;
    }

    private static TaskLimits limits(Values task, Sizes sizes) {
        return task.object("limits")
                .map(limits -> new TaskLimits(
                        limit(limits, "cpus", limits::number, sizes.cpus(), 1000),
                        limit(limits, "mem", limits::mib, sizes.mem(), 1 << 20)))
                .orElse(TaskLimits.NONE);
    }

    private static Optional<Long> limit(
            Values limits, String name, ToDoubleFunction<String> amount, double reserved, int scale) {
        if (!limits.has(name) || limits.is(name, "unlimited")) {
            return limits.optionalText(name).map(any -> TaskLimits.UNBOUNDED);
        }
        if (amount.applyAsDouble(name) < reserved) {
            limits.invalid(name, "Must be at least the task's own '%s'.", name);
        }
        return Optional.of(Math.round(amount.applyAsDouble(name) * scale));
    }
}
