package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.DryRun;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.kind.ChangeOptions;
import io.moorage.cli.workload.kind.Changes;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.RolloutFollower;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.workload.spec.LoadBalancerLabels;
import java.util.Optional;

/** Creates or updates a service for {@code moor run}. */
final class ServiceRun implements AppSubmission {
    private final RunRequest request;
    private final Verb verb;
    private final MasterClient master;
    private final KindClient kind;
    private final Definition definition;
    private final ChangeOptions options;
    private final String id;
    private final Optional<MarathonApp> current;
    private final Optional<WorkloadReport> earlier;
    private Optional<String> never = Optional.empty();
    private Optional<JsonNode> validatedPlan = Optional.empty();
    private JsonNode response = Json.object();
    private boolean sent;

    ServiceRun(MasterClient master, RunRequest request) {
        this.master = master;
        this.request = request;
        kind = KindClient.named(master, "service");
        verb = request.verb();
        definition = request.definition();
        options = request.options();
        id = definition.id();
        current = MarathonApp.find(master, id);
        earlier = current.flatMap(any -> kind.find(id));
    }

    @Override
    public void validate() {
        validatedPlan = dryRun();
    }

    @Override
    public JsonNode preview() {
        var plan = dryRun();
        if (plan.isEmpty()) {
            verb.warn("'%s' was not validated: you have no write access, or the master cannot run services."
                    .formatted(id));
        }
        var diff = plan.map(known -> Changes.ofDryRun(master, known, definition.json()))
                .orElseGet(() -> Changes.ofUpdate(
                        master, current.map(MarathonApp::json).orElse(Json.object()), definition.json()));
        var cluster = new Cluster(master);
        var wanted = merged();
        never = cluster.neverFits(wanted);
        var notNow = never.or(() -> cluster.doesNotFitNow(wanted));
        var json = Json.object().put("id", id).put("exists", current.isPresent());
        diff.print(verb, (current.isEmpty() ? "+ " : diff.isEmpty() ? "= " : "~ ") + id, json);
        json.put("validated", plan.isPresent());
        json.put("replacesInstances", current.isPresent() && diff.hasOtherThan("instances"));
        json.put("fits", notNow.isEmpty());
        notNow.ifPresent(reason -> json.put("whyNot", reason));

        verb.say(
                consequence(diff, plan.flatMap(known -> known.optional("after")).orElse(wanted)));
        plan.ifPresent(this::printRetained);
        notNow.ifPresent(reason -> verb.say(
                never.isPresent() ? "Cannot be placed on any agent: " + reason : "Would have to wait: " + reason));
        current.map(app -> app.json().path("moorage.explain"))
                .filter(explained -> explained.path("waiting").asInt() > 0)
                .ifPresent(explained -> Causes.of(master, kind.name(), id)
                        .before(Json.texts(explained.path("sentences")))
                        .forEach(verb::say));
        warnOfIgnoredMappings();
        warnOfKeptVolumes();
        LoadBalancerLabels.of(wanted).warnings().forEach(verb::warn);
        kind.warnings(id, true).forEach(verb::warn);
        return json;
    }

    @Override
    public boolean neverFits() {
        return never.isPresent();
    }

    @Override
    public void submit() {
        never = new Cluster(master).neverFits(merged());
        if (current.isEmpty()) {
            var created = sent ? MarathonApp.find(master, id) : Optional.<MarathonApp>empty();
            sent = true;
            response = created.map(MarathonApp::json)
                    .orElseGet(() -> check(master.post("/v2/apps", Optional.of(definition.json())))
                            .json());
            printSubmitted();
        } else {
            var plan = dryRun();
            var query = "?partialUpdate=%b&force=%b".formatted(!request.replace(), options.force());
            response = check(master.put(MarathonApp.path(id) + query, definition.json()))
                    .json();
            printSubmitted();
            plan.ifPresent(this::printRetained);
        }
        warnOfIgnoredMappings();
    }

    @Override
    public RunRequest request() {
        return request;
    }

    @Override
    public JsonNode app() {
        return definition.json();
    }

    @Override
    public int submittedJointly(Cluster cluster) {
        never = cluster.neverFits(merged());
        var app = MarathonApp.find(master, id);
        response = app.map(MarathonApp::json).orElse(response);
        printSubmitted();
        validatedPlan.ifPresent(this::printRetained);
        warnOfIgnoredMappings();
        return app.map(MarathonApp::step).orElse(0);
    }

    private void printSubmitted() {
        verb.say(current.map(
                        before -> response.path("version").equals(before.json().get("version"))
                                ? "No changes to %s."
                                : "Changed %s.")
                .orElse("Created %s.")
                .formatted(id));
        warnOfKeptVolumes();
        kind.warnings(id, false).forEach(verb::warn);
    }

    @Override
    public JsonNode await() throws InterruptedException {
        if (never.isPresent()) {
            throw FailedException.refused(
                    "'%s' cannot be placed on any agent.".formatted(id),
                    never.get(),
                    (current.isPresent()
                                    ? "Cancel the change with 'moor rollback %s'. Otherwise it waits for room."
                                    : "Request fewer resources and retry, or add a larger agent and the app will start automatically. To remove it, run 'moor rm %s'.")
                            .formatted(id));
        }
        if (options.detach()) {
            request.printDetached(id);
            return MarathonApp.find(master, id).map(MarathonApp::json).orElse(response);
        }
        var goal = new RolloutFollower.Goal(response.path("version").asText(), false, request.watch(), 0);
        return RolloutFollower.followRun(request, kind, id, earlier, goal).output(verb, "run");
    }

    private Optional<JsonNode> dryRun() {
        return DryRun.request(
                        master,
                        "/v2/dry-run?partialUpdate=%b&force=%b".formatted(!request.replace(), options.force()),
                        definition.json())
                .map(answer -> check(answer).json());
    }

    private Answer check(Answer answer) {
        return Rejections.check(
                answer,
                definition,
                "Cannot deploy '%s' from '%s'.".formatted(id, definition.file()),
                answer.conflict() && answer.json().has("deployments")
                        ? "Wait for the current deployment ('moor describe %s'), or override it with --force."
                                .formatted(id)
                        : "Fix the file and retry.");
    }

    private void printRetained(JsonNode plan) {
        var fields = Json.texts(plan.path("retained"));
        if (!fields.isEmpty()) {
            verb.say("Not in the file and left unchanged: %s. Use --replace to reset omitted fields."
                    .formatted(String.join(", ", fields)));
        }
    }

    private void warnOfKeptVolumes() {
        if (current.isEmpty()) {
            new VolumeCommands(verb, master).warnOfKept(id.startsWith("/") ? id : "/" + id, definition.json());
        }
    }

    private void warnOfIgnoredMappings() {
        var app = merged();
        var mode = app.at("/container/docker/network")
                .asText(app.at("/networks/0/mode").asText("host"));
        if (mode.equalsIgnoreCase("host")
                && !definition.json().path("container").findPath("portMappings").isEmpty()) {
            verb.warn("The 'portMappings' of '%s' are ignored because the app uses the host network.".formatted(id));
        }
    }

    private String consequence(Changes diff, JsonNode wanted) {
        int instances = wanted.path("instances").asInt(1);
        if (current.isEmpty()) {
            return wanted.path("everyAgent").asBoolean()
                    ? "Would start one instance on each matching agent."
                    : "Would start %s.".formatted(Words.count(instances, "instance"));
        }
        if (diff.isEmpty()) {
            return "No changes.";
        }
        if (diff.hasOtherThan("instances")) {
            return "Would replace %s."
                    .formatted(Words.count(
                            current.get().json().path("tasksRunning").asInt(), "running instance"));
        }
        int more = instances - current.get().instances();
        if (more == 0) {
            return "Existing instances would keep running.";
        }
        return more > 0
                ? "Would start %d more; existing instances keep running.".formatted(more)
                : "Would stop %s.".formatted(Words.count(-more, "instance"));
    }

    private JsonNode merged() {
        var merged = Json.object();
        current.filter(app -> !request.replace()).ifPresent(app -> merged.setAll((ObjectNode) app.json()));
        return merged.setAll(definition.json());
    }
}
