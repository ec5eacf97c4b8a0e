package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.DryRun;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.Task;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;

/** The service framework's routes. */
public final class Services {
    /** The workload kind of apps, which is also the ID of their plugin. */
    public static final String KIND = "service";

    private static final String APPS = "/v2/apps";
    private static final String EMBED = "embed=moorage.explain";

    private final MasterClient master;

    public Services(MasterClient master) {
        this.master = master;
    }

    public MasterClient master() {
        return master;
    }

    /** Whether the master has a service framework. */
    public boolean present() {
        return !master.get("/v2/info").notFound();
    }

    /** Returns false if the master has no service framework, or the caller may not use it. */
    public boolean accessible() {
        var info = master.get("/v2/info");
        return !info.notFound() && info.status() != HttpURLConnection.HTTP_FORBIDDEN;
    }

    public List<App> apps() {
        Answer answer = master.get(APPS + "?" + EMBED);
        if (answer.notFound()) {
            throw FailedException.refused(
                    "The master at %s cannot run services.".formatted(master.address()),
                    "The service framework is not running: /v2 is unavailable.",
                    "Check the plugins with 'moor plugin list', or run 'moor doctor'.");
        }
        answer.orFail("Cannot list the apps.", "Run 'moor doctor' to diagnose the problem.");
        return Json.elements(answer.json().path("apps")).stream().map(App::new).toList();
    }

    public Optional<App> app(String id) {
        Answer answer = master.get(MasterClient.path(APPS, id) + "?" + EMBED);
        if (answer.notFound()) {
            return Optional.empty();
        }
        answer.orFail("Cannot read app '%s'.".formatted(id), "List the apps with 'moor ps'.");
        return Optional.of(new App(answer.json().path("app")));
    }

    public List<Task> tasks() {
        Answer answer =
                master.get("/v2/tasks").orFail("Cannot list the tasks.", "Run 'moor doctor' to diagnose the problem.");
        return Json.elements(answer.json().path("tasks")).stream()
                .map(Task::new)
                .toList();
    }

    public Answer create(JsonNode app) {
        return master.post(APPS, Optional.of(app));
    }

    public Answer update(String id, JsonNode fields, boolean force) {
        return master.put(MasterClient.path(APPS, id) + force(force), fields);
    }

    /** Replaces the whole definition, so that omitted fields return to their defaults. */
    public Answer replace(String id, JsonNode app, boolean force) {
        return master.put(MasterClient.path(APPS, id) + "?partialUpdate=false&force=" + force, app);
    }

    /** Validates an app without storing it. Returns empty if the master is too old to do so. */
    public Optional<Answer> dryRun(JsonNode app, boolean replace, boolean force) {
        return DryRun.request(master, "/v2/dry-run?partialUpdate=%b&force=%b".formatted(!replace, force), app);
    }

    public Answer restart(String id, boolean force) {
        return master.post(MasterClient.path(APPS, id, "restart") + force(force), Optional.empty());
    }

    public Answer history(String id) {
        return master.get(MasterClient.path("/v2/history", id));
    }

    public Answer rollBack(String id, String version) {
        return master.post(
                MasterClient.path("/v2/rollback", id) + "?version=" + MasterClient.query(version), Optional.empty());
    }

    /** Pauses, resumes or promotes the app's open deployment. */
    public Answer control(App app, String command, boolean force) {
        var open = app.explanation()
                .deployment()
                .orElseThrow(() -> FailedException.refused(
                        "Cannot %s '%s'.".formatted(command, app.id()),
                        "The app has no deployment in progress.",
                        "List the deployments with 'moor deployments'."));
        return master.post(MasterClient.path("/v2/deployments", open.id(), command) + force(force), Optional.empty());
    }

    public Answer remove(String id, boolean wipe) {
        return master.delete(MasterClient.path(APPS, id) + (wipe ? "?wipe=true" : ""));
    }

    public Answer killAll(String id) {
        return master.delete(MasterClient.path(APPS, id, "tasks"));
    }

    public Answer kill(Task task) {
        return master.delete(MasterClient.path(APPS, task.appId(), "tasks", task.id()));
    }

    /** Of the service framework, as the master knows it. */
    public String frameworkId() {
        Answer info = master.get("/v2/info")
                .orFail("Cannot query the service framework.", "Run 'moor doctor' to diagnose the problem.");
        return info.json().path("frameworkId").asText("");
    }

    private static String force(boolean force) {
        return force ? "?force=true" : "";
    }
}
