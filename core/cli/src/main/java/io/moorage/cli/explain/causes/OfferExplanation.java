package io.moorage.cli.explain.causes;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Why a framework is not offered more, as {@code /moorage/v1/explain} answers it. */
public record OfferExplanation(JsonNode json) {
    private static final int LATELY_SHOWN_MAX = 5;

    /** Returns a paragraph for each framework and role. */
    public List<String> lines() {
        return lines(true);
    }

    /** Like {@link #lines}, with one agent per rule, and without shares and recent decisions. */
    public List<String> summary() {
        return lines(false);
    }

    private List<String> lines(boolean details) {
        var lines = new ArrayList<String>();
        Json.elements(json.path("claimants")).forEach(claimant -> add(lines, claimant, details));
        var nobody = json.path("nobody");
        if (nobody.isObject()) {
            lines.add(nobody.path("sentence").asText());
            quotas(lines, nobody);
        }
        int more = json.path("claimantsInAll").asInt() - json.path("claimants").size();
        if (more > 0) {
            lines.add("and %d more".formatted(more));
        }
        return lines;
    }

    private static String heading(JsonNode claimant) {
        return "Framework '%s' in role '%s': share %s, weight %s, %s of %s ahead of it, %s outstanding"
                .formatted(
                        claimant.path("frameworkId").asText(),
                        claimant.path("role").asText(),
                        "%.4f".formatted(claimant.path("share").asDouble()),
                        Words.number(claimant.path("weight").asDouble()),
                        claimant.path("before").asInt(),
                        claimant.path("wanting").asInt(),
                        Words.count(claimant.path("outstanding").asInt(), "offer"));
    }

    private static void add(List<String> lines, JsonNode claimant, boolean details) {
        lines.add(
                details
                        ? heading(claimant)
                        : "Framework '%s' in role '%s':"
                                .formatted(
                                        claimant.path("frameworkId").asText(),
                                        claimant.path("role").asText()));
        quotas(lines, claimant);
        var starved = claimant.path("starved");
        if (starved.isObject()) {
            lines.add("  starved: '%s' has been below its guarantee since %s; preempted for it: %s; %s"
                    .formatted(
                            starved.path("role").asText(),
                            starved.path("since").asText(),
                            Words.count(starved.path("preempted").asInt(), "task"),
                            starved.path("sentence").asText()));
        }
        var offered = claimant.path("offered");
        if (offered.path("count").asInt() > 0) {
            lines.add("  offered next: " + of(offered, claimant));
            examples(lines, offered, details);
        }
        Json.elements(claimant.path("refusals")).forEach(refusal -> {
            lines.add("  %s: %s".formatted(refusal.path("rule").asText(), of(refusal, claimant)));
            examples(lines, refusal, details);
        });
        var lately = Json.elements(claimant.path("lately"));
        lately.subList(Math.max(0, lately.size() - (details ? LATELY_SHOWN_MAX : 0)), lately.size())
                .forEach(decision -> lines.add("  %s  %s: %s"
                        .formatted(
                                decision.path("at").asText(),
                                decision.path("kind").asText().toLowerCase(Locale.ROOT),
                                decision.path("sentence").asText())));
    }

    private static void quotas(List<String> lines, JsonNode of) {
        Json.elements(of.path("quotas"))
                .forEach(quota -> lines.add("  quota of '%s': guarantee %s, limit %s, consumed %s"
                        .formatted(
                                quota.path("role").asText(),
                                amounts(quota.path("guarantees")),
                                amounts(quota.path("limits")),
                                amounts(quota.path("consumed")))));
    }

    private static String of(JsonNode answers, JsonNode claimant) {
        var example = answers.path("examples").path(0);
        return example.path("agentId").asText().isEmpty()
                ? "all agents"
                : "%d of %s"
                        .formatted(
                                answers.path("count").asInt(),
                                Words.count(claimant.path("agents").asInt(), "agent"));
    }

    private static void examples(List<String> lines, JsonNode answers, boolean details) {
        answers.path("examples")
                .valueStream()
                .limit(details ? Long.MAX_VALUE : 1)
                .forEach(example -> {
                    lines.add("    " + example.path("sentence").asText());
                    Json.elements(example.path("advice"))
                            .forEach(advice -> lines.add(
                                    "      to fix: " + advice.path("sentence").asText()));
                });
    }

    private static String amounts(JsonNode amounts) {
        return amounts.isEmpty()
                ? "nothing"
                : amounts.propertyStream()
                        .map(entry -> entry.getKey() + "="
                                + Words.number(entry.getValue().asDouble()))
                        .collect(Collectors.joining(","));
    }
}
