package io.moorage.cli.explain;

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

    /** As people read it, a paragraph for each framework and role. */
    public List<String> lines() {
        var lines = new ArrayList<String>();
        Json.elements(json.path("claimants")).forEach(claimant -> add(lines, claimant));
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

    private static void add(List<String> lines, JsonNode claimant) {
        lines.add("Framework '%s' in role '%s': share %s, weight %s, %s of %s ahead of it, %s outstanding"
                .formatted(
                        claimant.path("frameworkId").asText(),
                        claimant.path("role").asText(),
                        "%.4f".formatted(claimant.path("share").asDouble()),
                        Words.number(claimant.path("weight").asDouble()),
                        claimant.path("before").asInt(),
                        claimant.path("wanting").asInt(),
                        Words.count(claimant.path("outstanding").asInt(), "offer")));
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
            examples(lines, offered);
        }
        Json.elements(claimant.path("refusals")).forEach(refusal -> {
            lines.add("  %s: %s".formatted(refusal.path("rule").asText(), of(refusal, claimant)));
            examples(lines, refusal);
        });
        var lately = Json.elements(claimant.path("lately"));
        lately.subList(Math.max(0, lately.size() - LATELY_SHOWN_MAX), lately.size())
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

    private static void examples(List<String> lines, JsonNode answers) {
        Json.elements(answers.path("examples")).forEach(example -> {
            lines.add("    " + example.path("sentence").asText());
            Json.elements(example.path("advice"))
                    .forEach(advice ->
                            lines.add("      to fix: " + advice.path("sentence").asText()));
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
