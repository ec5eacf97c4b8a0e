package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.volume.DataLoss;
import io.moorage.framework.http.Routes;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.format.StoredForm;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.EntryPort;
import io.moorage.service.report.ProxyRoutes;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Rollout;
import io.moorage.workload.kind.Versions;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.kind.WorkloadKind;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.spec.SharedFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Serves apps as the workload kind {@code service}. */
public sealed class ServiceKind implements WorkloadKind permits PodKind {
    private static final String INSTANCES = "instances";
    private static final int FAILED_AFTER_EXITS = 3;
    private static final int RESTART_NOTES_MAX = 10;
    private static final Duration EXIT_WINDOW = Duration.ofMinutes(5);

    final ServiceEngine engine;
    private final WorkloadHistory history;
    private final Sources sources;

    /** What the plugin's other parts know about a service: its routes, the services with similar DNS names, and its scaling. */
    public record Sources(
            BiFunction<Turn, App, ObjectNode> discovery,
            BiFunction<Turn, AppId, ObjectNode> similar,
            BiFunction<Turn, AppId, Optional<ObjectNode>> scaling) {}

    public ServiceKind(ServiceEngine engine, WorkloadHistory history, Sources sources) {
        this.sources = sources;
        this.history = history;
        this.engine = engine;
    }

    @Override
    public boolean storesNotifyField() {
        return true;
    }

    @Override
    public Optional<Notifier> workloadNotifier() {
        return Optional.of(engine.state().notifier());
    }

    @Override
    public List<Action> actions() {
        return new ServiceActions(engine).all();
    }

    @Override
    public Optional<WorkloadHistory> workloadHistory() {
        return Optional.of(history);
    }

    @Override
    public Optional<Versions> versions() {
        return Optional.of(new ServiceVersions(engine));
    }

    @Override
    public void replace(Change change, TaskId task) {
        new ServiceActions(engine).replace(change, id(change), task);
    }

    @Override
    public Optional<KindFormat> format() {
        return Optional.of(new ServiceFormat(engine));
    }

    @Override
    public Collection<String> ids() {
        return engine.state().apps().stream()
                .filter(this::serves)
                .map(app -> app.id().value())
                .toList();
    }

    @Override
    public Optional<Workload> summary(Turn turn, String id) {
        return app(id).map(app -> summarize(app, turn.now()));
    }

    @Override
    public Optional<Workload> listed(Turn turn, String id) {
        return app(id).map(app -> {
            var workload = summarize(app, turn.now());
            if (!app.definition().isPod()) {
                new ServiceProgress(engine, app).addColumns(workload);
            }
            return workload;
        });
    }

    @Override
    public Optional<ListEntry> listEntry(Turn turn, String id) {
        return app(id).map(app -> engine.state()
                .losses()
                .addTo(
                        new AppListEntry(engine, app, turn.now()).build(),
                        app.id().value(),
                        turn.now()));
    }

    @Override
    public Optional<Workload> find(Turn turn, String id) {
        return app(id).map(app -> {
            var workload = summarize(app, turn.now())
                    .ownsVolumes()
                    .definition(StoredForm.shortened(app.definition()))
                    .waiting(engine.waitingWork(app, turn.now()));
            var instances = engine.state().instances(app.id());
            instances.stream()
                    .flatMap(instance -> instance.details()
                            .live()
                            .flatMap(container -> container.restartSentence().stream())
                            .map(sentence ->
                                    "On %s: %s".formatted(instance.place().host(), sentence)))
                    .limit(RESTART_NOTES_MAX)
                    .forEach(workload::note);
            for (var instance : instances) {
                addTasks(workload, app, instance);
                if (instance.serves()) {
                    var place = instance.place();
                    var launched = engine.state().launched(instance).orElse(app);
                    EntryPort.declared(launched.definition(), place.ports())
                            .forEach(port -> workload.endpoint(place.host(), place.ip() + ":" + port));
                }
            }
            if (instances.isEmpty()) {
                engine.state().history(app.id()).exits().stream()
                        .findFirst()
                        .ifPresent(exit -> workload.task(INSTANCES, exit.taskId(), exit.agentId(), exit.state()));
            }
            return workload;
        });
    }

    private static void addTasks(Workload workload, App app, Instance instance) {
        var health = instance.healthy()
                .filter(any -> !instance.startsSlowly())
                .map(healthy -> healthy ? "healthy" : "unhealthy")
                .orElse("unknown");
        var checked = instance.checked() ? health : "";
        for (var task : instance.taskIds()) {
            workload.task(INSTANCES, task, instance.agentId(), instance.state(task))
                    .taskDetails(
                            instance.place().host(),
                            instance.place().ports(),
                            instance.serving().noLongerReady() ? "not ready" : checked,
                            instance.startedAt(),
                            !app.matches(instance));
        }
    }

    @Override
    public Optional<Workload> listedTasks(Turn turn, String id, String start) {
        return app(id).filter(app -> mayHaveTask(app, start)).map(app -> {
            var workload = new Workload(id, app.definition().roles().role());
            engine.state().instances(app.id()).stream()
                    .filter(instance -> instance.taskIds().stream().anyMatch(task -> abbreviates(start, task)))
                    .forEach(instance -> addTasks(workload, app, instance));
            return workload;
        });
    }

    private static boolean mayHaveTask(App app, String start) {
        var prefix = app.id().taskPrefix() + ".";
        return prefix.startsWith(start) || start.startsWith(prefix);
    }

    private static boolean abbreviates(String start, TaskId task) {
        return task.value().startsWith(start)
                || task.value().replace(".instance-", ".").startsWith(start);
    }

    @Override
    public void addDetails(Turn turn, String id, Workload report) {
        app(id).ifPresent(app -> new ServiceDetails(engine, sources, turn, app).addTo(report));
    }

    /** The format's routes store a service with containers too, so this answers for both kinds. */
    @Override
    public Optional<Rollout> rollout(Turn turn, String id) {
        return AppId.parse(absolute(id))
                .flatMap(engine.state()::app)
                .map(app -> new ServiceProgress(engine, app).rollout(turn));
    }

    @Override
    public List<String> warnings(Turn turn, String id, boolean dryRun) {
        return AppId.parse(absolute(id))
                .filter(any -> !dryRun)
                .flatMap(engine.view(turn)::app)
                .map(app -> ProxyRoutes.warnings(sources.discovery().apply(turn, app)))
                .orElse(List.of());
    }

    @Override
    public Optional<ObjectNode> dnsRivals(Turn turn, String id) {
        var view = engine.view(turn);
        var own = AppId.parse(absolute(id));
        var similar = own.map(appId -> sources.similar().apply(turn, appId));
        // A dry run may have no stored service to ask, so its rivals decide.
        var asked = own.flatMap(view::app)
                .map(Stream::of)
                .orElseGet(() -> similar.stream()
                        .flatMap(json -> json.path("createdAt").propertyStream())
                        .flatMap(rival -> AppId.parse(rival.getKey()).flatMap(view::app).stream()));
        return asked.anyMatch(app -> app.definition().behavior().wording().mesosDnsNames())
                ? similar
                : Optional.empty();
    }

    @Override
    public List<Rollout.Step> deployments(Turn turn) {
        return engine.view(turn).deployments().stream()
                .flatMap(open -> open.steps().stream().map(step -> ServiceProgress.step(engine, open, step)))
                .toList();
    }

    @Override
    public Optional<Response> rebalance(Turn turn, Call call) {
        return Optional.of(Routes.inKind(() -> new RebalanceRoutes(engine).handle(turn, call)));
    }

    @Override
    public Optional<ObjectNode> output(Turn turn, String command, String id) {
        var output = new ServiceOutput(engine, sources, turn);
        return id.isEmpty() ? output.ofAll(command) : app(id).flatMap(app -> output.of(app, command));
    }

    @Override
    public Optional<KindPage> kindPage(Turn turn) {
        return Optional.of(ServicePage.services());
    }

    @Override
    public Optional<Page> page(Turn turn, String id) {
        return app(id).map(app ->
                new ServicePage(engine, app, turn.now()).build(sources.scaling().apply(turn, app.id())));
    }

    @Override
    public String readId(Cursor definition) {
        return absolute(definition.requiredText("id", AppId.LENGTH_MAX));
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        var app = app(change, definition);
        if (!definition.problems().all().isEmpty()) {
            return () -> {};
        }
        var id = id(change);
        var commands = engine.commands();
        require(commands.preview(change.turn(), id, app.deepCopy(), isPartial(change), change.force()));
        return () -> require(commands.update(change.turn(), id, app, isPartial(change), change.force()));
    }

    @Override
    public Role roleOf(Change change, Cursor definition) {
        return engine.commands()
                .preview(change.turn(), id(change), app(change, definition), isPartial(change), change.force())
                .toOptional()
                .map(app -> app.roles().role())
                .orElse(change.role());
    }

    private ObjectNode app(Change change, Cursor definition) {
        SharedFields.validate(definition);
        var stored = app(change.id())
                .filter(app -> isPartial(change))
                .map(app -> AppWriter.write(app.definition()))
                .orElseGet(JsonText::object);
        return SharedFields.toMarathon(SharedFields.takeAll(definition).put("id", change.id()), stored);
    }

    private static boolean isPartial(Change change) {
        return !change.call().flag("replace", false);
    }

    @Override
    public int countMax() {
        return AppLimits.INSTANCES_MAX;
    }

    @Override
    public void scale(Change change, String component, int count) {
        require(engine.commands().scale(change.turn(), id(change), count, change.force()));
    }

    @Override
    public List<DataLoss> purgeLosses(Change change) {
        // Volumes that are becoming named ones stay.
        return app(change.id())
                .filter(app -> app.definition().resident())
                .map(app -> engine.commands().wipeLosses(app.id()))
                .orElse(List.of());
    }

    @Override
    public void remove(Change change) {
        require(engine.commands().delete(change.turn(), id(change), true, change.purge()));
    }

    private Workload summarize(App app, Instant now) {
        var counts = engine.state().counts().of(app.id());
        int desired = engine.desired(app);
        var workload = new Workload(app.id().value(), app.definition().roles().role())
                .scalableComponent(INSTANCES, counts.working(), desired);
        new ServiceProgress(engine, app).addTo(workload);
        if (engine.state().deploymentOf(app.id()).filter(Deployment::paused).isPresent()) {
            workload.paused();
        }
        if (isSettled(engine, app)) {
            return engine.exitedSidecars(app).map(workload::message).orElse(workload);
        }
        var failure = failure(engine, app, now);
        if (failure.isPresent()) {
            return workload.state(Workload.State.FAILED).message(failure.get());
        }
        int outdated = counts.outdated(app);
        return workload.state(counts.total() == 0 ? Workload.State.WAITING : Workload.State.STARTING)
                .message(outdated == 0 ? "" : outdated + " left to replace");
    }

    private static boolean isSettled(ServiceEngine engine, App app) {
        return engine.state().deploymentsOf(app.id()).isEmpty()
                && engine.state().counts().of(app.id()).working() == engine.desired(app);
    }

    /** Returns whether an app or pod is reported as failed. */
    static boolean hasFailed(ServiceEngine engine, App app, Instant now) {
        return !isSettled(engine, app) && failure(engine, app, now).isPresent();
    }

    /** Returns why the deployment has halted, or else why the instances keep exiting. */
    private static Optional<String> failure(ServiceEngine engine, App app, Instant now) {
        var history = engine.state().history(app.id());
        var exits = history.exits().stream()
                .filter(exit -> !exit.disrupted()
                        && exit.version().equals(app.version())
                        && exit.at().plus(EXIT_WINDOW).isAfter(now))
                .toList();
        return history.outcome(app.version())
                .flatMap(AppHistory.Outcome::failure)
                .filter(any -> engine.state().deploymentsOf(app.id()).stream()
                        .anyMatch(open -> open.failure().isPresent()))
                .or(() -> exits.size() >= FAILED_AFTER_EXITS
                        ? Optional.of(exits.getFirst().sentence())
                        : Optional.empty());
    }

    boolean serves(App app) {
        return !app.definition().isPod();
    }

    Optional<App> app(String id) {
        return AppId.parse(absolute(id)).flatMap(engine.state()::app).filter(this::serves);
    }

    static AppId id(Change change) {
        return Routes.inKind(
                () -> MarathonCall.appId(List.of(absolute(change.id()).substring(1))));
    }

    /** Returns the value, or rejects the request with the deployments that are in its way. */
    static <T> T require(Result<T> result) {
        return result.orElseThrow(ServiceKind::rejection);
    }

    /** Marathon's message for a locked service names a parameter and a route of its own API. */
    static RejectedException rejection(Refusal refusal) {
        var message = refusal.blockers().isEmpty()
                ? refusal.message()
                : "The service is locked by deployment '%s', which is still in progress. Wait for it, or force the change."
                        .formatted(String.join("', '", refusal.blockers()));
        return new RejectedException(
                MarathonAnswer.refused(new Refusal(refusal.kind(), message, refusal.details(), refusal.blockers())));
    }

    static String absolute(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }
}
