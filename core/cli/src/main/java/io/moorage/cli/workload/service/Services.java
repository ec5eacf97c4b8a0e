package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.DryRun;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.BundledKind;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.NativeRun;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import io.moorage.cli.workload.kind.Workload;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The kind {@code service}: the service framework's routes, and the table of apps. */
public record Services(MasterClient master) implements BundledKind {
    /** The workload kind of apps, which is also the ID of their plugin. */
    public static final String KIND = "service";

    private static final String APPS = "/v2/apps";
    private static final String EMBED = "?embed=moorage.explain";
    private static final String REMEDY = "Run 'moor doctor' to diagnose the problem.";

    @Override
    public String name() {
        return KIND;
    }

    @Override
    public Listing list(Instant now, Consumer<FailedException> failed) {
        var apps = Listing.orEmpty(this::apps, failed);
        var table = new Table("APP", "STATE", "RUNNING", "HEALTH", "CPUS", "MEMORY", "CHANGED");
        for (App app : apps) {
            table.row(
                    app.id(),
                    app.explanation().shown(app.state()),
                    "%d/%d".formatted(app.running(), app.instances()),
                    app.checked() ? "%d/%d".formatted(app.healthy(), app.instances()) : "-",
                    Words.number(app.json().path("cpus").asDouble()),
                    Words.mebibytes(app.json().path("mem").asDouble()),
                    Words.relative(app.version(), now));
        }
        return new Listing("apps", apps.stream().map(App::json).toList(), table);
    }

    @Override
    public List<Workload> search(String id) {
        if (master.get("/v2/info").notFound()) {
            return List.of();
        }
        var suffix = id.startsWith("/") ? id : "/" + id;
        return Stream.<Workload>concat(
                        apps().stream().filter(app -> app.id().endsWith(suffix)).map(app -> new AppWorkload(this, app)),
                        tasks().stream().filter(task -> task.isMeantBy(id)).map(task -> new AppTask(this, task)))
                .toList();
    }

    @Override
    public Submission submission(RunRequest request) {
        return request.definition().namesKind() ? new ServiceKindRun(this, request) : new ServiceRun(this, request);
    }

    @Override
    public NativeRun.Outcome outcome(RunRequest request) {
        return new ServiceOutcome(this, request);
    }

    String podVersion(String id) {
        return master.get(MasterClient.path("/v2/pods", id))
                .orFail("Cannot read pod '%s'.".formatted(id), REMEDY)
                .json()
                .path("version")
                .asText();
    }

    /** Returns whether the caller may not use the service framework. */
    public boolean forbidden() {
        return master.get("/v2/info").status() == HttpURLConnection.HTTP_FORBIDDEN;
    }

    public List<App> apps() {
        Answer answer = master.get(APPS + EMBED);
        if (answer.notFound()) {
            throw FailedException.refused(
                    "The master at %s cannot run services.".formatted(master.address()),
                    "The service framework is not running: /v2 is unavailable.",
                    "Check the plugins with 'moor plugin list', or run 'moor doctor'.");
        }
        answer.orFail("Cannot list the apps.", REMEDY);
        return Json.elements(answer.json().path("apps")).stream().map(App::new).toList();
    }

    Optional<App> app(String id) {
        Answer answer = master.get(path(id) + EMBED);
        if (answer.notFound()) {
            return Optional.empty();
        }
        answer.orFail("Cannot read app '%s'.".formatted(id), "List the apps with 'moor ps'.");
        return Optional.of(new App(answer.json().path("app")));
    }

    public List<Task> tasks() {
        var json =
                master.get("/v2/tasks").orFail("Cannot list the tasks.", REMEDY).json();
        return Json.elements(json.path("tasks")).stream().map(Task::new).toList();
    }

    public JsonNode deployments() {
        return master.get("/v2/deployments?embed=moorage.progress")
                .orFail("Cannot list the deployments.", REMEDY)
                .json();
    }

    /** Returns the part of an app or pod in its open deployment. */
    public Optional<AppDeployment> deployment(String id) {
        return deployments()
                .valueStream()
                .flatMap(deployment -> AppDeployment.parts(deployment).stream())
                .filter(part -> part.json().path("app").asText().equals(id))
                .findFirst();
    }

    /** Pauses, resumes or promotes a deployment. */
    public Answer control(AppDeployment open, String command, boolean force) {
        return master.post(MasterClient.path("/v2/deployments", open.id(), command) + force(force), Optional.empty());
    }

    public Answer rollBack(String id, String version) {
        return master.post(
                MasterClient.path("/v2/rollback", id) + "?version=" + MasterClient.query(version), Optional.empty());
    }

    Answer history(String id) {
        return master.get(MasterClient.path("/v2/history", id));
    }

    Optional<JsonNode> discovery(String id) {
        return optional(MasterClient.path("/v2/discovery/apps", id) + "?addressLists=true");
    }

    AppDnsNames dnsNames(String id) {
        return new AppDnsNames(optional("/v2/discovery/similar", id)
                .orElseGet(() -> Json.object().put("id", id.startsWith("/") ? id : "/" + id)));
    }

    /** Warns if an app or pod, which need not exist yet, has the same DNS name as another. */
    public void warnOfDnsConflicts(String id, Verb verb) {
        dnsNames(id).warnings().forEach(verb::warn);
    }

    /** Returns the exits and the uptime of an app or pod. */
    Explanation status(String id) {
        var answer = master.get(MasterClient.path("/v2/status", id) + "?embed=moorage.progress");
        return new Explanation(
                answer.notFound()
                        ? Json.object()
                        : answer.orFail("Cannot read '%s'.".formatted(id), REMEDY)
                                .json());
    }

    /** Prints the public URLs of an app or pod, and warns of its routes that do not work. */
    void printRoutes(String id, Verb verb) {
        discovery(id).ifPresent(service -> {
            ProxyRoutes.warnings(service).forEach(verb::warn);
            ProxyRoutes.printUrls(service, verb::say);
        });
    }

    void printPorts(String id, Verb verb) {
        discovery(id).ifPresent(service -> ProxyRoutes.printPorts(service, verb::say));
    }

    Optional<JsonNode> autoscaling(String id) {
        return optional("/v2/autoscale", id);
    }

    private Optional<JsonNode> optional(String route, String id) {
        return optional(MasterClient.path(route, id));
    }

    private Optional<JsonNode> optional(String path) {
        return Optional.of(master.get(path)).filter(Answer::ok).map(Answer::json);
    }

    Answer create(JsonNode app) {
        return master.post(APPS, Optional.of(app));
    }

    Answer update(String id, JsonNode fields, boolean force) {
        return master.put(path(id) + force(force), fields);
    }

    /** Replaces the whole definition, so that omitted fields return to their defaults. */
    Answer replace(String id, JsonNode app, boolean force) {
        return master.put(path(id) + "?partialUpdate=false&force=" + force, app);
    }

    /** Validates an app without storing it. Returns empty if that is not possible; see {@link DryRun}. */
    Optional<Answer> dryRun(JsonNode app, boolean replace, boolean force) {
        return DryRun.request(master, "/v2/dry-run?partialUpdate=%b&force=%b".formatted(!replace, force), app);
    }

    List<Sandbox> sandboxes(List<Task> live) {
        var frameworkId = frameworkId();
        return live.stream()
                .map(task -> new Sandbox(master, frameworkId, task.id(), Optional.empty()))
                .toList();
    }

    Sandbox sandbox(Explanation.Exit exit) {
        return new Sandbox(master, frameworkId(), exit.taskId(), exit.agentId());
    }

    private String frameworkId() {
        var info = master.get("/v2/info").orFail("Cannot query the service framework.", REMEDY);
        return info.json().path("frameworkId").asText("");
    }

    static String conflictRemedy(String id) {
        return "Wait for the current deployment ('moor describe %s'), or override it with --force.".formatted(id);
    }

    static String path(String id) {
        return MasterClient.path(APPS, id);
    }

    static String force(boolean force) {
        return force ? "?force=true" : "";
    }
}
