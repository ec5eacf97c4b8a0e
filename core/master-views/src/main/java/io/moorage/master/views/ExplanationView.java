package io.moorage.master.views;

import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.ListedTask;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The view of {@code moor explain}: why a workload, a framework or a role waits.
 *
 * @param kind the type of the ID: {@code framework}, {@code role}, a kind or a plugin
 * @param agent the ID of the only agent to report on
 */
record ExplanationView(Verb verb, String id, Optional<String> kind, Optional<String> agent) {
    private static final String FRAMEWORK = "framework";
    private static final String ROLE = "role";
    private static final int WORKLOADS_MAX = 3;

    /** Returns the full ID of an agent that the text abbreviates, and otherwise the text. */
    static String agentId(MasterClient master, String text) {
        var agents = new Agents(master);
        return agents.matching(text).isEmpty() ? text : agents.find(text);
    }

    void print(MasterClient master, boolean details) {
        var offering = new Offering(master);
        var printer = new PlacementPrinter(verb, offering, agent, details || agent.isPresent());
        explain(offering, printer);
        printer.finish();
    }

    private void explain(Offering offering, PlacementPrinter printer) {
        var resolver = new WorkloadResolver(offering.master());
        Consumer<FailedException> warning = failed -> verb.warn(failed.what() + " " + failed.why());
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
            new WorkloadExplanation(verb, printer, workloads.getFirst()).print();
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
            new WorkloadExplanation(verb, printer, owner.get()).print();
            return;
        }
        if (!works.isEmpty()) {
            work(printer, works.getFirst());
            return;
        }
        if (frameworks.isEmpty() && role.isEmpty()) {
            new WorkloadExplanation(verb, printer, reportOf(resolver.find(id))).print();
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
        verb.say((role.isPresent() ? "Role %s:" : "Framework %s:").formatted(id));
        role.ifPresent(known ->
                printer.print(NotReady.lines(offering.master(), "&role=" + MasterClient.query(id), WORKLOADS_MAX)));
        printer.secrets(role.isPresent() ? waits.ofRole(id) : waits.ofFramework(frameworks.getFirst()), json);
        printer.offers(explained.get(), json);
        verb.answer(json);
    }

    private static WorkloadReport reportOf(Workload found) {
        return switch (found) {
            case WorkloadReport report -> report;
            case ListedTask task -> task.client().get(task.workload());
            default -> throw found.unsupported("explain");
        };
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
        verb.say("%s (plugin %s): %s".formatted(id, work.plugin(), Words.count(work.waiting(), "task") + " waiting"));
        printer.placement(work, json);
        verb.answer(json);
    }
}
