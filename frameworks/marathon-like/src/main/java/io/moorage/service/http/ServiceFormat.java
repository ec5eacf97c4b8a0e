package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Syntax;
import io.moorage.service.engine.HostRoutes;
import io.moorage.service.engine.PutOptions;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.format.ImportedEdit;
import io.moorage.service.format.ServiceReader;
import io.moorage.service.format.ServiceWriter;
import io.moorage.service.format.ShortVolumes;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.Exposure;
import io.moorage.service.model.Networking;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.spec.ContainerSpec;
import io.moorage.workload.spec.Origin;
import io.moorage.workload.spec.SharedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Serves services, with or without containers, in the format {@code moorage: 1}. */
record ServiceFormat(ServiceEngine engine) implements KindFormat {
    private static final Pattern CONTAINER = Pattern.compile("^/containers\\((\\d+)\\)");
    private static final List<String> LOOPBACK = List.of("127.0.0.0/8", "::1/128");

    @Override
    public List<FieldTable> tables() {
        return List.of(BundledFields.service());
    }

    @Override
    public Prepared prepare(Change change, Values definition) {
        var read = app(change.id())
                        .filter(old -> Syntax.of(old.definition().spec()) == Syntax.FORMAT
                                && old.definition().resident())
                        .isPresent()
                ? ServiceReader.readExisting(definition)
                : ServiceReader.read(definition);
        if (read.isEmpty()) {
            return new Prepared(definition.json(), () -> {});
        }
        var turn = change.turn();
        var given = engine.view(turn).omittedCount().fill(read.get(), definition.json());
        if (app(change.id())
                .filter(old -> old.definition().isPod() != given.isPod()
                        && !ImportedEdit.canChangeShape(old.definition(), given))
                .isPresent()) {
            throw new RejectedException(
                    409,
                    "Cannot add or remove 'containers' in '%s', which has persistent volumes or is in the older syntax. Use another ID, or first apply what 'moor convert' prints."
                            .formatted(change.id()));
        }
        var options = new PutOptions(
                change.retry() && restartsOnRetry(turn, change.id()),
                change.images(),
                change.replaces(),
                change.restores());
        var after = engine.commands()
                .preview(turn, given, options, change.force())
                .orElseThrow(refusal -> rejection(refusal, given));
        Runnable store = () -> engine.commands()
                .put(turn, given, options, change.force())
                .orElseThrow(refusal -> rejection(refusal, given));
        return new Prepared(
                ServiceWriter.write(after),
                store,
                Stream.of(
                                warnings(after).stream(),
                                openAddresses(after, turn.caller().policy()).stream(),
                                avoidableChecks(after, turn.caller().policy()).stream(),
                                app(change.id()).stream().flatMap(old -> droppedVolumes(old.definition(), after)),
                                coveredDirectories(after),
                                unshrunkVolumes(turn, after))
                        .flatMap(some -> some)
                        .toList());
    }

    @Override
    public Optional<Described> describe(Turn turn, String id) {
        return app(id).map(app -> ServiceWriter.describe(app.definition(), HostRoutes.routesByPath(app)));
    }

    @Override
    public ObjectNode withoutDerived(ObjectNode definition) {
        return ShortVolumes.shortened(definition);
    }

    @Override
    public Optional<Origin> origin(Turn turn, String id) {
        return app(id).flatMap(app -> app.definition().spec().options().origin());
    }

    @Override
    public boolean restartsOnRetry(Turn turn, String id) {
        return app(id).filter(app -> ServiceKind.hasFailed(engine, app, turn.now()))
                .isPresent();
    }

    @Override
    public Map<String, String> images(Turn turn, String id) {
        return app(id).<Map<String, String>>map(
                        app -> engine.state().history(app.id()).digests().of(app.configVersion()))
                .orElse(Map.of());
    }

    @Override
    public void pinImages(Change change) {
        app(change.id()).ifPresent(app -> engine.commands().pinImages(app, change.images()));
    }

    @Override
    public Described convert(Turn turn, ObjectNode older) {
        SharedFields.problem(older).filter(any -> older.has("kind")).ifPresent(problem -> {
            throw new RejectedException(422, problem);
        });
        var given = AppReader.readAppOrPod(DefinitionRoutes.inMarathonSyntax(older))
                .orElseThrow(refusal -> new RejectedException(MarathonAnswer.refused(refusal)));
        var app = engine.view(turn)
                .app(given.id())
                .map(stored -> App.created(given, stored.createdAt(), stored.pathsNeedOptIn()))
                .orElseGet(() -> App.created(given, turn.now(), false));
        return ServiceWriter.describe(given, HostRoutes.routesByPath(app));
    }

    private Optional<App> app(String id) {
        return AppId.parse(id).flatMap(engine.state()::app);
    }

    /** A changed name, or a changed {@code perInstance}, silently gives the service other data. */
    private static Stream<String> droppedVolumes(AppDefinition before, AppDefinition after) {
        var kept = after.spec().forInstance(0).mounts().stream()
                .map(NamedMount::name)
                .toList();
        return before.spec().forInstance(0).mounts().stream()
                .map(NamedMount::name)
                .distinct()
                .filter(name -> !kept.contains(name))
                .map(name -> "'%s' no longer mounts volume '%s'. Its data stays until 'moor volume destroy %s'."
                        .formatted(after.id(), name, name));
    }

    /** A new volume gets the image's files, and not what tasks have written at its path. */
    private Stream<String> coveredDirectories(AppDefinition app) {
        var kept = engine.state().instances(app.id()).stream()
                .flatMap(instance -> instance.details().keptDirectories().values().stream())
                .toList();
        return app.spec().mounts().stream()
                .map(NamedMount::path)
                .distinct()
                .filter(kept::contains)
                .map(path ->
                        "The volume at '%s' does not get what '%s' has written there. That data stays on its agent for a day; 'moor describe %s' shows where."
                                .formatted(path, app.id(), app.id()));
    }

    /** A launch only lets a volume grow, because nothing tells it how much of the size is in use. */
    private static Stream<String> unshrunkVolumes(Turn turn, AppDefinition app) {
        var role = app.roles().role();
        return app.ownMounts().stream()
                .map(mount -> mount.forInstance(0))
                .flatMap(mount -> turn
                        .volumes()
                        .find(role, mount.name())
                        .filter(volume -> mount.sizeMib() > 0 && mount.sizeMib() < volume.sizeMib())
                        .stream())
                .distinct()
                .map(volume ->
                        "Volume '%s' keeps its %d MiB, as do those of the other instances. To shrink it, run 'moor volume resize %s --role %s --size SIZE'."
                                .formatted(volume.name(), volume.sizeMib(), volume.name(), role.value()));
    }

    private static List<String> warnings(AppDefinition app) {
        var all = new ArrayList<>(placementWarnings(app));
        if (app.spec().user().flatMap(ImageUser::parse).isPresent()
                && !app.options().visibleTo().contains(Role.DEFAULT)
                && app.networking().ports().stream()
                        .anyMatch(port -> port.protocol().contains("udp"))) {
            all.add(
                    "If the cluster protects services, the UDP ports of '%s' are closed to everyone. To open its ports to everyone, set visibleTo: \"*\"."
                            .formatted(app.id()));
        }
        return all;
    }

    /** Returns a warning if a service can still reach by address what it hides by name, such as other Compose networks. */
    private static Optional<String> openAddresses(AppDefinition app, LaunchPolicy policy) {
        var separated = app.tasks().stream()
                .map(AppDefinition::spec)
                .filter(spec -> spec.container().stream()
                        .map(ContainerSpec::settings)
                        .anyMatch(own -> own.hiddenServices().isPresent() && !own.internal()))
                .toList();
        if (separated.isEmpty()) {
            return Optional.empty();
        }
        if (policy.serviceProtection().stream()
                .noneMatch(setting -> setting.protects(
                        app.roles().role(), app.spec().options().confined()))) {
            return Optional.of(
                    "'%s' can still reach services outside its networks by IP address. To block that, run it in a team's role with 'protect_services'."
                            .formatted(app.id()));
        }
        return separated.stream()
                        .allMatch(spec -> spec.user().flatMap(ImageUser::parse).isPresent())
                ? Optional.empty()
                : Optional.of(
                        "'%s' can still send UDP to services outside its networks by IP address. To block that, ask an operator for 'image_users'."
                                .formatted(app.id()));
    }

    /** Only the proxy checks a login or an address list. Compose's list for a port on loopback is no choice of the user's. */
    private static Optional<String> avoidableChecks(AppDefinition app, LaunchPolicy policy) {
        boolean restricted = app.networking().ports().stream()
                .map(Networking.Port::exposure)
                .map(Exposure::proxy)
                .anyMatch(proxy -> !proxy.login().isEmpty() || !LOOPBACK.containsAll(proxy.allow()));
        boolean closed = !app.options().visibleTo().contains(Role.DEFAULT)
                && policy.serviceProtection().stream()
                        .anyMatch(setting -> setting.protects(
                                app.roles().role(), app.spec().options().confined()));
        return restricted && !closed
                ? Optional.of(
                        "Any task can avoid the login or address list of '%s' by connecting directly to an instance. To block that, run it in a team's role with 'protect_services', and without visibleTo: \"*\"."
                                .formatted(app.id()))
                : Optional.empty();
    }

    private static List<String> placementWarnings(AppDefinition app) {
        boolean fixedPort = app.networking().ports().stream().anyMatch(port -> port.hostPort() > 0);
        return fixedPort
                        && !app.resident()
                        && !app.indexed()
                        && !app.everyAgent()
                        && app.lifecycle().upgrade().minimumHealthCapacity() >= 1
                ? List.of(
                        "With 'hostPort', an update of '%s' needs a spare agent. To stop old instances first, set 'update: {keep: 0%%}'."
                                .formatted(app.id()))
                : List.of();
    }

    /** The engine's rules name fields as Marathon spells them. */
    private static RejectedException rejection(Refusal refusal, AppDefinition app) {
        var details = refusal.details().stream().map(problem -> {
            var path = CONTAINER
                    .matcher(problem.path())
                    .replaceFirst(index -> "/containers/"
                            + app.pod()
                                    .orElseThrow()
                                    .containers()
                                    .get(Integer.parseInt(index.group(1)))
                                    .name())
                    .replaceFirst("/container/docker/parameters\\((\\d+)\\)", "/image/options/$1")
                    .replaceFirst("^/autoscale/maxInstances", "/scale/max")
                    .replaceFirst("^/upgradeStrategy.*", "/update")
                    .replaceFirst("^/portDefinitions", "/port");
            return new Refusal.Problem(path, problem.error());
        });
        return ServiceKind.rejection(
                new Refusal(refusal.kind(), refusal.message(), details.toList(), refusal.blockers()));
    }
}
