package io.moorage.master.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.ExplainApi;
import io.moorage.protocol.api.ExplainApi.AgentVerdicts;
import io.moorage.protocol.api.ExplainApi.Claimant;
import io.moorage.protocol.api.RoleApi;
import io.moorage.protocol.api.SharingApi.WaitingDemand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** Describes why a framework is not offered more. {@code json} is the response as the master sent it. */
record OfferExplanation(ExplainApi.OfferExplanation response, JsonNode json) {
    private static final int LATELY_SHOWN_MAX = 5;

    /** Returns a paragraph for each framework and role. */
    List<String> lines() {
        return lines(true, demand -> true);
    }

    /** Like {@link #lines}, with one agent per rule, only the selected demands, and without shares and recent decisions. */
    List<String> summary(Predicate<WaitingDemand> selected) {
        return lines(false, selected);
    }

    private List<String> lines(boolean details, Predicate<WaitingDemand> selected) {
        var lines = new ArrayList<String>();
        response.claimants().forEach(claimant -> add(lines, claimant, details, selected));
        response.nobody().ifPresent(role -> {
            lines.add(role.sentence());
            quotas(lines, role.quotas());
        });
        int more = response.claimantsInAll() - response.claimants().size();
        if (more > 0) {
            lines.add("and %d more".formatted(more));
        }
        return lines;
    }

    private static String share(Claimant claimant) {
        return " share %.4f, weight %s, %s of %s ahead of it, %s outstanding"
                .formatted(
                        claimant.share(),
                        Words.number(claimant.weight()),
                        claimant.before(),
                        claimant.wanting(),
                        Words.count(claimant.outstanding(), "offer"));
    }

    private static void add(List<String> lines, Claimant claimant, boolean details, Predicate<WaitingDemand> selected) {
        lines.add("Framework '%s' in role '%s':%s"
                .formatted(claimant.frameworkId(), claimant.role(), details ? share(claimant) : ""));
        quotas(lines, claimant.quotas());
        claimant.waiting().orElse(List.of()).stream()
                .filter(selected)
                .forEach(demand -> lines.add("  '%s' waits with %s. %s %s"
                        .formatted(demand.id(), Words.count(demand.tasks(), "task"), demand.message(), demand.fix())
                        .stripTrailing()));
        claimant.starved()
                .ifPresent(note ->
                        lines.add("  starved: '%s' has been below its guarantee since %s; preempted for it: %s; %s"
                                .formatted(
                                        note.role(),
                                        note.since(),
                                        Words.count(note.preempted(), "task"),
                                        note.sentence())));
        if (claimant.offered().count() > 0) {
            verdicts(lines, "offered next", claimant.offered(), claimant.agents(), details);
        }
        claimant.refusals().forEach(one -> verdicts(lines, one.rule(), one.agents(), claimant.agents(), details));
        int shown = details ? LATELY_SHOWN_MAX : 0;
        var lately = claimant.lately();
        for (var one : lately.subList(Math.max(0, lately.size() - shown), lately.size())) {
            lines.add("  %s  %s: %s".formatted(one.at(), one.kind().toLowerCase(Locale.ROOT), one.sentence()));
        }
    }

    private static void quotas(List<String> lines, List<RoleApi.QuotaUse> quotas) {
        quotas.forEach(quota -> lines.add("  quota of '%s': guarantee %s, limit %s, consumed %s"
                .formatted(
                        quota.role(),
                        amounts(quota.guarantees()),
                        amounts(quota.limits()),
                        amounts(quota.consumed()))));
    }

    private static void verdicts(
            List<String> lines, String title, AgentVerdicts verdicts, int agents, boolean details) {
        var examples = verdicts.examples();
        boolean all = examples.isEmpty() || examples.getFirst().agentId().isEmpty();
        var which = all ? "all agents" : verdicts.count() + " of " + Words.count(agents, "agent");
        lines.add("  %s: %s".formatted(title, which));
        examples.stream().limit(details ? Long.MAX_VALUE : 1).forEach(example -> {
            lines.add("    " + example.sentence());
            for (var advice : example.advice()) {
                lines.add("      to fix: " + advice.path("sentence").asText());
            }
        });
    }

    private static String amounts(Map<String, Double> amounts) {
        return amounts.isEmpty() ? "nothing" : Words.amounts(amounts);
    }
}
