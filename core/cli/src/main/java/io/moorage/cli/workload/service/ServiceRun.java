package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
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
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.FieldDiff;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.workload.spec.LoadBalancerLabels;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates or updates a service for {@code moor run}. */
final class ServiceRun implements AppSubmission {
    private final RunRequest request;
    private final Verb verb;
    private final MasterClient master;
    private final Services services;
    private final Definition definition;
    private final ChangeOptions options;
    private final String id;
    private final Optional<App> current;
    private Optional<String> never = Optional.empty();
    private Optional<JsonNode> validatedPlan = Optional.empty();
    private JsonNode response = Json.object();
    private boolean sent;

    ServiceRun(Services services, RunRequest request) {
        this.services = services;
        this.request = request;
        master = services.master();
        verb = request.verb();
        definition = request.definition();
        options = request.options();
        id = definition.id();
        current = services.app(id);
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
        var diff = plan.map(known -> FieldDiff.ofDryRun(known, definition.json()))
                .orElseGet(() -> FieldDiff.between(current.map(App::json).orElse(Json.object()), definition.json()));
        var cluster = Cluster.read(master);
        var wanted = merged();
        never = cluster.neverFits(wanted);
        var notNow = never.or(() -> cluster.doesNotFitNow(wanted));
        var json = Json.object().put("id", id).put("exists", current.isPresent());
        FieldDiff.print(verb, (current.isEmpty() ? "+ " : diff.isEmpty() ? "= " : "~ ") + id, diff, json);
        json.put("validated", plan.isPresent());
        json.put("replacesInstances", current.isPresent() && FieldDiff.replaces(diff));
        json.put("fits", notNow.isEmpty());
        notNow.ifPresent(reason -> json.put("whyNot", reason));

        verb.say(
                consequence(diff, plan.flatMap(known -> known.optional("after")).orElse(wanted)));
        plan.ifPresent(this::printRetained);
        notNow.ifPresent(reason -> verb.say(
                never.isPresent() ? "Cannot be placed on any agent: " + reason : "Would have to wait: " + reason));
        current.filter(app -> app.explanation().waiting() > 0)
                .ifPresent(app -> Causes.of(master, Services.KIND, id)
                        .before(app.explanation().sentences())
                        .forEach(verb::say));
        warnOfIgnoredMappings();
        warnOfKeptVolumes();
        LoadBalancerLabels.of(wanted).warnings().forEach(verb::warn);
        services.warnOfDnsConflicts(id, verb);
        return json;
    }

    @Override
    public boolean neverFits() {
        return never.isPresent();
    }

    @Override
    public void submit() {
        never = Cluster.read(master).neverFits(merged());
        if (current.isEmpty()) {
            var created = sent ? services.app(id) : Optional.<App>empty();
            sent = true;
            response = created.map(App::json)
                    .orElseGet(() -> check(services.create(definition.json())).json());
            printSubmitted();
        } else {
            var plan = dryRun();
            response = check(
                            request.replace()
                                    ? services.replace(id, definition.json(), options.force())
                                    : services.update(id, definition.json(), options.force()))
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
        var app = services.app(id);
        response = app.map(App::json).orElse(response);
        printSubmitted();
        validatedPlan.ifPresent(this::printRetained);
        warnOfIgnoredMappings();
        return app.map(App::step).orElse(0);
    }

    private void printSubmitted() {
        verb.say(current.map(
                        before -> response.path("version").equals(before.json().get("version"))
                                ? "No changes to %s."
                                : "Changed %s.")
                .orElse("Created %s.")
                .formatted(id));
        warnOfKeptVolumes();
        services.warnOfDnsConflicts(id, verb);
        routes().ifPresent(service -> ProxyRoutes.warnings(service).forEach(verb::warn));
    }

    private Optional<JsonNode> routes() {
        boolean labelled = merged().path("labels")
                .propertyStream()
                .anyMatch(label -> label.getKey().startsWith("HAPROXY_"));
        return labelled ? services.discovery(id) : Optional.empty();
    }

    @Override
    public JsonNode run(Consumer<Runnable> repeating) throws InterruptedException {
        try (var follower = new AppFollower(services, id, options.timeout(), verb::say)) {
            repeating.accept(this::submit);
            return follow(follower);
        }
    }

    @Override
    public void awaitStep() throws InterruptedException {
        try (var follower = new AppFollower(services, id, options.timeout(), verb::say)) {
            response = follow(follower);
        }
    }

    @Override
    public JsonNode result() {
        return response;
    }

    private JsonNode follow(AppFollower follower) throws InterruptedException {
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
            return services.app(id).map(App::json).orElse(response);
        }
        App app = follower.awaitVersion(response.path("version").asText(), request.watch());
        app.printOutcome(verb, () -> routes().ifPresent(service -> ProxyRoutes.printUrls(service, verb::say)));
        return app.json();
    }

    private Optional<JsonNode> dryRun() {
        return services.dryRun(definition.json(), request.replace(), options.force())
                .map(answer -> check(answer).json());
    }

    private Answer check(Answer answer) {
        return Rejections.check(
                answer,
                definition,
                "Cannot deploy '%s' from '%s'.".formatted(id, definition.file()),
                answer.conflict() && answer.json().has("deployments")
                        ? Services.conflictRemedy(id)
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

    private String consequence(List<FieldDiff.Entry> diff, JsonNode wanted) {
        int instances = wanted.path("instances").asInt(1);
        if (current.isEmpty()) {
            return wanted.path("everyAgent").asBoolean()
                    ? "Would start one instance on each matching agent."
                    : "Would start %s.".formatted(Words.count(instances, "instance"));
        }
        if (diff.isEmpty()) {
            return "No changes.";
        }
        if (FieldDiff.replaces(diff)) {
            return "Would replace %s.".formatted(Words.count(current.get().running(), "running instance"));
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
