package io.moorage.master.views;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.text.Words;
import io.moorage.cli.traffic.RequestFigures;
import io.moorage.cli.workload.kind.DnsNames;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.Revocability;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.protocol.api.AcmeApi;
import io.moorage.protocol.api.CertificateApi;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** The description of a workload whose plugin reports it. */
record WorkloadDescription(Verb verb, WorkloadReport report) {
    private static final int EXITS_SHOWN_MAX = 5;
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");

    static void print(Verb verb, WorkloadReport found) {
        var client = found.client();
        var detailed = client.findWithDetails(found.id()).orElse(found);
        var causes = Causes.of(client.master(), found.kind(), found.id());
        var stderr = detailed.lastExit().map(Sandbox::errorLines).orElse(List.of());
        var traffic = RequestFigures.of(client.master(), found.kind(), found.id());
        DnsNames.warningsIn(detailed.json()).forEach(verb::warn);
        if (verb.json()) {
            var output = (ObjectNode) detailed.json();
            client.output("describe", found.id())
                    .ifPresent(own -> own.forEachEntry(found.isQualified() ? output::putIfAbsent : output::set));
            if (found.replacesTasks()) {
                stderr.forEach(output.putArray("lastErrorLines")::add);
            }
            traffic.ifPresent(figures -> output.set("traffic", figures.json()));
            verb.answer(causes.addTo(output));
        } else {
            new WorkloadDescription(verb, detailed).print(causes, stderr, traffic);
        }
    }

    private void print(Causes causes, List<String> stderr, Optional<RequestFigures> traffic) {
        var json = report.json();
        var rollout = report.rollout();
        var headline = json.has("summary") ? report.headline() : report.progress(causes);
        verb.say(report.name() + ": " + headline);
        verb.say("  role: " + json.path("role").asText());
        json.optional("owner").ifPresent(owner -> verb.say("  owner: " + owner.asText()));
        for (var child : json.path("children")) {
            var name = child.path("kind").asText() + ":" + child.path("id").asText();
            verb.say("  child %s: %s (%s)"
                    .formatted(name, WorkloadReport.stateOf(child), WorkloadReport.readyOf(child)));
        }
        Revocability.of(json).ifPresent(text -> verb.say("  resources: " + text));
        if (json.has("lifetime") && json.path("definition").has("cpus")) {
            verb.say("  per task: " + TaskResources.of(json.path("definition")).summary());
        }
        // Behind a quota or an agent, the scheduler's sentences on offers would only mislead.
        var replaced = json.path("waiting")
                .valueStream()
                .filter(any -> causes.blocked())
                .flatMap(work -> Json.texts(work.path("sentences")).stream())
                .toList();
        Json.texts(json.path("notes")).stream()
                .filter(note -> !causes.covers(note) && replaced.stream().noneMatch(note::endsWith))
                .filter(note -> report.children().isEmpty() || !headline.contains(note))
                .forEach(note -> verb.say("  " + note));
        if (json.has("summary")) {
            // The first reason repeats the summary.
            var reasons = rollout.map(known ->
                            known.reasonsBeside(causes).stream().skip(1).toList())
                    .orElse(List.of());
            causes.before(reasons).forEach(sentence -> field("reason", sentence));
        }
        if (rollout.isEmpty() || !json.has("summary")) {
            report.usage().forEach(verb::say);
        }
        for (var detail : json.path("details")) {
            var label = detail.path("label").asText();
            var text = detail.path("text").asText();
            field(label, label.matches("command|failed") ? text : withRelativeTimes(text));
        }
        if (json.has("dns") && !json.path("details").findValuesAsText("label").contains("DNS name")) {
            var names = new DnsNames(json.get("dns"));
            field("DNS name", names.name().orElse("none"));
            names.shortenedSrvName().ifPresent(name -> field("SRV name", name));
        }
        if (json.has("usesCertificates")) {
            certificates(master(), report.id(), this::field);
        }
        if (json.path("definition").findValue("image") != null && rollout.isPresent()) {
            leftData();
        }
        traffic.ifPresent(figures -> {
            figures.summarize(this::field);
            print(figures.byRelease());
        });
        tasks();
        json.path("tables").forEach(this::table);
        rollout.ifPresent(known -> exits(known.exits(), stderr));
    }

    private void tasks() {
        var placed = report.placedTasks();
        if (!placed.isEmpty() || report.rollout().isPresent()) {
            var table = new Table("TASK", "STATE", "HEALTH", "HOST", "PORTS", "STARTED");
            for (var task : placed) {
                table.row(
                        task.name(),
                        task.state() + (task.json().path("outdated").asBoolean() ? " (old)" : ""),
                        task.health(),
                        task.host(),
                        task.ports(),
                        verb.ago(task.json().path("startedAt")));
            }
            print(table);
        } else if (!report.json().path("tasks").isEmpty()) {
            var agentName = new Agents(master()).names();
            var table = new Table("TASK", "COMPONENT", "STATE", "AGENT");
            for (var task : report.json().path("tasks")) {
                table.row(
                        task.path("id").asText(),
                        task.path("component").asText(),
                        new Task(task).state()
                                + Revocability.of(task).map(" (%s)"::formatted).orElse(""),
                        agentName.apply(task.path("agentId").asText()));
            }
            print(table);
        }
    }

    private void table(JsonNode declared) {
        var titles = Json.texts(declared.path("titles"));
        int agentColumn = titles.indexOf("AGENT");
        var agentName = Optional.of(agentColumn).filter(index -> index >= 0).map(any -> new Agents(master()).names());
        var table = new Table(titles.toArray(String[]::new));
        for (var row : declared.path("rows")) {
            var cells = Json.texts(row).stream()
                    .map(cell -> Listing.cell(cell, verb.now()))
                    .toArray(String[]::new);
            agentName
                    .filter(any -> !cells[agentColumn].isEmpty())
                    .ifPresent(name -> cells[agentColumn] = name.apply(cells[agentColumn]));
            table.row(cells);
        }
        print(table);
    }

    private void exits(List<JsonNode> exits, List<String> stderr) {
        var table = new Table("EXITED", "TASK", "RESULT", "HOST", "MESSAGE");
        for (var exit : exits.subList(0, Math.min(exits.size(), EXITS_SHOWN_MAX))) {
            table.row(
                    verb.ago(exit.path("at")),
                    Task.name(exit.path("id").asText()),
                    exit.path("result").asText(),
                    exit.path("host").asText(),
                    exit.path("message").asText());
        }
        print(table);
        if (!stderr.isEmpty()) {
            verb.say("\nLast lines of stderr from %s:"
                    .formatted(Task.name(exits.getFirst().path("id").asText())));
            stderr.forEach(line -> verb.say("  " + line));
        } else if (!exits.isEmpty()) {
            verb.say((Object) report.sandbox(exits.getFirst()).lastLines());
        }
    }

    /** Prints the data that stopped tasks have left in Docker's volumes, which only the master knows. */
    private void leftData() {
        var quoted = "'" + report.id() + "'";
        master().get("/moorage/v1/lists/problems?type=data&q=" + MasterClient.query(quoted))
                .json()
                .path("items")
                .valueStream()
                .filter(problem -> problem.path("title").asText().matches("\\w+ " + Pattern.quote(quoted) + " .*"))
                .forEach(problem -> field(
                        "left data",
                        problem.path("title").asText() + ". "
                                + problem.path("message").asText()));
    }

    private static void certificates(MasterClient master, String id, BiConsumer<String, String> field) {
        var request = ApiRequest.of(CertificateApi.LIST_CERTIFICATES).query("app", id);
        var answer = master.send(request);
        if (!answer.ok()) {
            field.accept("TLS", "unknown: " + answer.reason());
            return;
        }
        for (var one : request.read(answer).certificates()) {
            field.accept(
                    "TLS",
                    one.acme()
                            .map(AcmeApi.AcmeCertificate::message)
                            .or(() -> one.problem()
                                    .map(problem -> problem + " A proxy keeps the certificate that it has, if any."))
                            .orElseGet(() -> "%s from secret '%s', serial %s, expires %s"
                                    .formatted(
                                            one.host(),
                                            one.secret(),
                                            one.serial().orElse(""),
                                            one.expiresAt().orElseThrow())));
            one.denial().ifPresent(denial -> field.accept("TLS", "A request for the key failed: " + denial));
        }
    }

    private void print(Table table) {
        verb.say((Object) (table.isEmpty() ? "" : "\n" + table));
    }

    private void field(String name, String value) {
        verb.say("  %-11s %s".formatted(name, value.replace("\n", "\n" + " ".repeat(14))));
    }

    private MasterClient master() {
        return report.client().master();
    }

    private String withRelativeTimes(String text) {
        return TIME.matcher(text).replaceAll(time -> Words.relative(time.group(), verb.now()));
    }
}
