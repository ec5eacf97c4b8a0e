package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.SharedDirectory;
import io.moorage.api.TaskLimits;
import io.moorage.framework.model.Syntax;
import io.moorage.service.model.AddressVariables;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.PodDefinition;
import io.moorage.service.model.ProxyLabelWriter;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.Confinement;
import io.moorage.workload.spec.ContainerSpec;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.RuntimeField;
import io.moorage.workload.spec.TaskFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes a service of either syntax in the format {@code moorage: 1}, with every setting that determines its behavior. */
public final class ServiceWriter {
    private static final Pattern PORT_VARIABLE = Pattern.compile("(\\$\\{?|\\{\\{\\s*)PORT\\b");

    /** The fields whose change replaces no instance. */
    private static final List<String> LIVE_FIELDS = List.of(
            "source",
            "instances",
            "scale",
            "update",
            "backoff",
            "lostAfter",
            "onVolumeLoss",
            "after",
            "visibleTo",
            "preferRegion",
            "notify");

    private static final List<String> LIVE_PORT_FIELDS = List.of("routes", "publish", "proxy");

    private final AppDefinition app;
    private final List<String> lost = new ArrayList<>();
    private final PortWriter ports;

    private ServiceWriter(AppDefinition app, boolean routesByPath) {
        this.app = app;
        ports = new PortWriter(app, routesByPath, lost::add);
    }

    /** Returns the complete definition of a service that is in the format. */
    public static ObjectNode write(AppDefinition app) {
        return BundledFields.service()
                .read(new ServiceWriter(app, true).write())
                .json();
    }

    /** Describes a service. {@code routesByPath} is whether the path labels of Marathon's syntax apply to it. */
    public static KindFormat.Described describe(AppDefinition app, boolean routesByPath) {
        return describe(app, routesByPath, isImported(app));
    }

    /** Like {@link #describe}, but also names the persistent volumes of a service that is in the format. */
    public static KindFormat.Described describeWithNamedVolumes(AppDefinition app, boolean routesByPath) {
        return describe(app, routesByPath, true);
    }

    private static KindFormat.Described describe(AppDefinition app, boolean routesByPath, boolean convert) {
        var writer = new ServiceWriter(app, routesByPath);
        var problems = new Problems(Dialect.NATIVE);
        var values = BundledFields.service().read(writer.write(), problems);
        if (convert && values.isValid()) {
            var unused = ServiceReader.read(values);
            if (app.resident() && values.isValid()) {
                // The reader has added names, which must take their places among the fields.
                values = BundledFields.service().read(values.json(), problems);
            }
        }
        problems.all()
                .forEach(problem -> writer.lost.add(
                        "'%s': %s".formatted(problem.path().replaceFirst("^/", ""), problem.message())));
        return new KindFormat.Described(values.json(), isImported(app), writer.lost);
    }

    /** Returns whether the instances of one definition can stay under another. */
    public static boolean runTheSameTasks(AppDefinition one, AppDefinition other) {
        if (one.behavior().anyChangeRestarts() && other.behavior().anyChangeRestarts()) {
            return !one.differsBeyondCount(other);
        }
        var tasks = tasks(one);
        return tasks.isPresent() && tasks.equals(tasks(other));
    }

    /**
     * Returns whether two definitions in the format differ only in {@code source}, {@code after} and the canaries' share, which no
     * instance or deployment depends on.
     */
    public static boolean differOnlyInRelations(AppDefinition one, AppDefinition other) {
        return !isImported(one)
                && !isImported(other)
                && !(one.spec().options().origin().equals(other.spec().options().origin())
                        && one.dependencies().equals(other.dependencies())
                        && one.routing().canaryPercent().equals(other.routing().canaryPercent()))
                && CanaryShare.omit(write(one.withSourceOf(other).withDependencies(other.dependencies())))
                        .toString()
                        .equals(CanaryShare.omit(write(other)).toString());
    }

    /** Returns the name of the field, in the service's syntax, for the capacity that an update keeps. */
    public static String keptCapacityField(AppDefinition app) {
        return isImported(app) ? "minimumHealthCapacity" : "update.keep";
    }

    private static boolean isImported(AppDefinition app) {
        return Syntax.of(app.spec()) == Syntax.IMPORTED;
    }

    /** Returns text, because the order of ports and containers matters. */
    private static Optional<String> tasks(AppDefinition app) {
        var described = describe(app, true);
        var json = described.definition().remove(LIVE_FIELDS);
        Stream.concat(Stream.of(json), json.path("containers").valueStream())
                .flatMap(task ->
                        Stream.concat(Stream.of(task), task.path("ports").valueStream()))
                .toList()
                .forEach(port -> ((ObjectNode) port).remove(LIVE_PORT_FIELDS));
        return Optional.of(json.toString()).filter(any -> described.lost().isEmpty());
    }

    private ObjectNode write() {
        var json = BundledFields.service().begin(app.id().value().substring(1));
        TaskFields.writeOwner(json, app.spec());
        TaskFields.writePlacement(json, app.spec(), lost::add);
        app.pod()
                .ifPresentOrElse(
                        pod -> writePod(json, pod),
                        () -> writeTask(
                                json,
                                app,
                                IntStream.range(0, app.networking().ports().size())
                                        .boxed()
                                        .toList(),
                                ServiceReader.PORT_NAME));
        Policies.write(json, app, lost::add);
        Volumes.write(json, app, lost::add);
        app.dependencies().forEach(id -> json.withArrayProperty("after").add(id));
        app.options()
                .visibleTo()
                .forEach(role -> json.withArrayProperty("visibleTo").add(role.value()));
        if (app.options().preferRegion()) {
            json.put("preferRegion", true);
        }
        var labels = new TreeMap<>(app.labels());
        labels.keySet().removeIf(ProxyLabelWriter::hasField);
        CanaryShare.write(json, app, labels);
        if (isImported(app) && app.networking().mode() != NetworkSpec.Mode.HOST) {
            labels.putIfAbsent(AddressVariables.LABEL, "true");
        }
        labels.forEach(json.putObject("labels")::put);
        app.routing()
                .pathProblem()
                .filter(any -> app.routing().exclusive())
                .ifPresent(problem -> lost.add("'labels': " + problem));
        if (app.networking().mode() != app.spec().network().mode()) {
            lost.add("'networks': a process has no bridge network. List the CNI network mesos-bridge.");
        }
        return json;
    }

    private void writePod(ObjectNode json, PodDefinition pod) {
        app.spec().user().ifPresent(user -> json.put("user", user));
        app.spec().options().runtime().ifPresent(name -> json.put(RuntimeField.FIELD.name(), name));
        if (app.spec().options().confined()) {
            json.put(Confinement.FIELD.name(), true);
        }
        app.spec().options().notifications().ifPresent(spec -> NotifyField.write(json, spec));
        if (!pod.executor().equals(new Sizes(0, 0, 0))) {
            json.putObject("overhead")
                    .put("cpus", pod.executor().cpus())
                    .put("mem", Units.size(pod.executor().mem()))
                    .put("disk", Units.size(pod.executor().disk()));
        }
        for (var container : pod.containers()) {
            var own = json.withObjectProperty("containers")
                    .putObject(container.name())
                    .put("kind", container.kind().name().toLowerCase(Locale.ROOT));
            writeTask(own, container.task(), container.ports(), container.name());
            Volumes.write(own, container.directories(), app.options().persistentVolumes());
            if (container.kind() == GroupMemberKind.INIT) {
                own.put("timeout", container.timeLimit().map(Units::text).orElse("never"));
            } else if (container.kind() == GroupMemberKind.SIDECAR) {
                own.put("restart", container.restartsAlone() ? "alone" : "instance");
                if (container.startsFirst()) {
                    own.put("start", "first");
                }
            }
            if (!container.task().labels().equals(app.labels())) {
                lost.add("'containers.labels': all containers have the service's labels.");
            }
        }
        var mounted = pod.containers().stream()
                .flatMap(one -> one.directories().stream())
                .map(SharedDirectory::name)
                .toList();
        if (app.options().persistentVolumes().stream().anyMatch(volume -> !mounted.contains(volume.containerPath()))) {
            lost.add("'volumes': a container must mount each persistent volume.");
        }
    }

    private void writeTask(ObjectNode json, AppDefinition task, List<Integer> own, String portName) {
        TaskFields.writeProgram(json, task.launchSpec(), lost::add);
        task.lifecycle().killGracePeriodSeconds().ifPresent(seconds -> json.put("stopTimeout", Units.seconds(seconds)));
        var process = task.options().process();
        process.limits()
                .cpuThousandths()
                .ifPresent(limit -> json.withObjectProperty("limits")
                        .set(
                                "cpus",
                                limit == TaskLimits.UNBOUNDED
                                        ? TextNode.valueOf("unlimited")
                                        : json.numberNode(limit / 1000.0)));
        process.limits()
                .memBytes()
                .ifPresent(limit -> json.withObjectProperty("limits")
                        .put(
                                "mem",
                                limit == TaskLimits.UNBOUNDED ? "unlimited" : Units.size(limit / (double) (1 << 20))));
        if (task.behavior().variables().port() == AddressVariables.Port.ON_HOST
                && !own.isEmpty()
                && app.networking().ports().getFirst().containerPort() != 0
                && !task.spec().env().containsKey("PORT")
                && PORT_VARIABLE
                        .matcher(json.path("command") + " " + json.path("files"))
                        .find()) {
            lost.add(
                    "'cmd': $PORT is the port in the container, and no longer that on the host. Write $PORT0 for the latter.");
        }
        ports.write(json, own, portName);
        Checks.write(json, task, ports, own);
        if (process.tty()
                && task.spec().container().orElse(ContainerSpec.PROCESS).type() == ContainerSpec.Type.MESOS) {
            lost.add("'tty': tasks have no terminal.");
        }
        task.options()
                .check()
                .ifPresent(any -> lost.add("'check': checks that are only reported need the older syntax."));
        if (!task.options().externalVolumes().isEmpty()) {
            lost.add("'external': volumes of a Docker driver need the older syntax.");
        }
    }
}
