package io.moorage.cli.explain;

import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.explain.causes.OfferExplanation;
import io.moorage.cli.explain.causes.Offering;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.explain.causes.SecretWaits;
import io.moorage.cli.explain.causes.WaitingWork;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "explain", description = "Explain why a workload is not running, and what would have to change.")
public final class ExplainVerb extends AskingVerb {

    private static final String FRAMEWORK = "framework";
    private static final String ROLE = "role";
    private static final int WORKLOADS_MAX = 3;

    @Parameters(
            paramLabel = "ID",
            description = "a workload (ID or KIND:ID), a task of a service, a framework ID or name, or a role")
    private String id = "";

    @Option(
            names = "--agent",
            paramLabel = "AGENT",
            description = "show the details for one agent: its ID, ID suffix (A1) or hostname")
    private Optional<String> agent = Optional.empty();

    @Option(names = "--details", description = "also show every rejected offer, rule and recent decision")
    private boolean details;

    public ExplainVerb(Invocation invocation) {
        super(invocation);
    }

    @Option(
            names = "--of",
            paramLabel = "KIND",
            description = "type of the ID: 'framework', 'role', or the plugin that owns it, such as cron")
    private Optional<String> kind = Optional.empty();

    @Override
    protected ExitCode run() {
        var offering = new Offering(master());
        agent = agent.map(name -> {
            var agents = new Agents(offering.master());
            return agents.matching(name).isEmpty() ? name : agents.find(name);
        });
        var printer = new PlacementPrinter(this, offering, agent, details || agent.isPresent());
        explain(offering, printer);
        printer.finish();
        return ExitCode.OK;
    }

    private void explain(Offering offering, PlacementPrinter printer) {
        var resolver = new WorkloadResolver(offering.master());
        Consumer<FailedException> warning = failed -> warn(failed.what() + " " + failed.why());
        var served = KindClient.all(offering.master(), warning);
        var workloads = resolver.reports(served, id, warning).stream()
                .filter(found -> kind.isEmpty() || meant(found.client().plugin()) || meant(found.kind()))
                .toList();
        List<WaitingWork> works =
                Stream.of(FRAMEWORK, ROLE).anyMatch(this::meant) ? List.of() : offering.work(id, kind);
        // A plugin's framework often has the same name as its first workload.
        if (workloads.size() == 1
                && works.stream()
                        .allMatch(work -> work.plugin()
                                .equals(workloads.getFirst().client().plugin()))) {
            workloads.getFirst().explain(this, printer);
            return;
        }
        List<String> frameworks = kind.isEmpty() || meant(FRAMEWORK) ? offering.frameworks(id) : List.of();
        Optional<OfferExplanation> role = kind.isEmpty() || meant(ROLE) ? offering.role(id, agent) : Optional.empty();
        requireOne(workloads, works, frameworks, role);
        // A task's work is that of its workload, which has a fuller explanation.
        var owner = works.stream()
                .flatMap(work -> served.stream()
                        .filter(one -> one.plugin().equals(work.plugin()))
                        .flatMap(one -> one.find(work.json().path("id").asText()).stream()))
                .filter(WorkloadReport::replacesTasks)
                .findFirst();
        if (owner.isPresent()) {
            owner.get().explain(this, printer);
            return;
        }
        if (!works.isEmpty()) {
            work(printer, works.getFirst());
            return;
        }
        if (frameworks.isEmpty() && role.isEmpty()) {
            resolver.find(id).explain(this, printer);
            return;
        }
        var explained = role.or(() -> offering.framework(frameworks.getFirst(), agent));
        if (explained.isEmpty()) {
            throw FailedException.refused(
                    "No explanation is available for '%s'.".formatted(id),
                    "Its scheduler has not subscribed since this master became leader, or agent '%s' is not registered."
                            .formatted(agent.orElse("")),
                    "Check the plugins with 'moor plugin list', or run 'moor doctor'.");
        }
        var json = Json.object().put("id", id);
        var waits = new SecretWaits(offering.master());
        say((role.isPresent() ? "Role %s:" : "Framework %s:").formatted(id));
        role.ifPresent(known ->
                printer.print(Causes.ofWorkloads(offering.master(), "&role=" + MasterClient.query(id), WORKLOADS_MAX)));
        printer.secrets(role.isPresent() ? waits.ofRole(id) : waits.ofFramework(frameworks.getFirst()), json);
        printer.offers(explained.get(), json);
        answer(json);
    }

    private boolean meant(String what) {
        return kind.equals(Optional.of(what));
    }

    private void requireOne(
            List<WorkloadReport> workloads,
            List<WaitingWork> works,
            List<String> frameworks,
            Optional<OfferExplanation> role) {
        var meant = new ArrayList<String>();
        workloads.forEach(workload -> meant.add(workload.label()));
        works.forEach(work -> meant.add("%s (plugin %s)".formatted(id, work.plugin())));
        frameworks.forEach(framework -> meant.add("framework " + framework));
        role.ifPresent(explained -> meant.add("role " + id));
        if (meant.size() > 1) {
            throw FailedException.refused(
                    "'%s' is ambiguous: %d matches.".formatted(id, meant.size()),
                    String.join("\n", meant),
                    "Choose one with --of: framework, role, or the plugin name.");
        }
    }

    private void work(PlacementPrinter printer, WaitingWork work) {
        var json = Json.object().put("id", id);
        json.set("work", work.json());
        say("%s (plugin %s): %s".formatted(id, work.plugin(), Words.count(work.waiting(), "task") + " waiting"));
        printer.placement(work, json);
        answer(json);
    }
}
