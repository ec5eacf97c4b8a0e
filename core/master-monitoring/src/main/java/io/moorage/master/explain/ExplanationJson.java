package io.moorage.master.explain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.allocation.QuotaStanding;
import io.moorage.engine.explain.Advice;
import io.moorage.engine.explain.ClaimantExplanation;
import io.moorage.engine.explain.ClaimantExplanation.Answers;
import io.moorage.engine.explain.Decision;
import io.moorage.engine.explain.Explanation;
import io.moorage.protocol.api.ExplainApi;
import io.moorage.protocol.api.RoleApi;
import io.moorage.protocol.api.SharingApi;
import io.moorage.protocol.json.RecordWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the response for an explanation, with agents named by hostname. Memory and disk are in MiB. */
record ExplanationJson(AgentNames names, Remedies remedies) {
    private static final int DEMANDS_MAX = 3;

    ObjectNode of(Explanation explanation) {
        var response = new ExplainApi.OfferExplanation(
                explanation.at(),
                explanation.claimants().stream().map(this::of).toList(),
                explanation.claimantsInAll(),
                explanation
                        .nobody()
                        .map(role -> new ExplainApi.IdleRole(names.rewrite(role.sentence()), quotas(role.quotas()))));
        return RecordWriter.write(response);
    }

    private ExplainApi.Claimant of(ClaimantExplanation explained) {
        return new ExplainApi.Claimant(
                explained.claimant().frameworkId().value(),
                explained.claimant().role().value(),
                explained.share(),
                explained.weight(),
                explained.before(),
                explained.wanting(),
                explained.outstanding(),
                explained.agents(),
                of(explained.offered()),
                explained.refusals().stream()
                        .map(one -> new ExplainApi.RuleVerdicts(of(one.agents()), one.rule()))
                        .toList(),
                quotas(explained.quotas()),
                explained
                        .starved()
                        .map(note -> new ExplainApi.Starvation(
                                note.role().value(),
                                note.since(),
                                note.preempted(),
                                note.at(),
                                names.rewrite(note.sentence()))),
                explained.lately().stream().map(this::of).toList(),
                waiting(explained.claimant().frameworkId(), explained.claimant().role()));
    }

    private Optional<List<SharingApi.WaitingDemand>> waiting(FrameworkId frameworkId, Role role) {
        return Optional.of(frameworkId)
                .filter(remedies::reports)
                .map(id -> remedies.demands(id)
                        .filter(work -> work.demand().role().equals(role))
                        .sorted(Remedies.Reported.OLDEST_FIRST)
                        .limit(DEMANDS_MAX)
                        .map(remedies::describe)
                        .toList());
    }

    private ExplainApi.AgentVerdicts of(Answers answers) {
        var examples = answers.examples().stream()
                .map(one -> new ExplainApi.AgentVerdict(
                        one.agentId(),
                        one.hostname(),
                        amounts(one.amounts()),
                        names.rewrite(one.sentence()),
                        one.advice().stream().map(this::of).toList()));
        return new ExplainApi.AgentVerdicts(answers.count(), examples.toList());
    }

    private static List<RoleApi.QuotaUse> quotas(List<QuotaStanding> standings) {
        return standings.stream()
                .map(one -> new RoleApi.QuotaUse(
                        one.role().value(),
                        units(one.quota().guarantees()),
                        units(one.quota().limits()),
                        units(one.consumed())))
                .toList();
    }

    private ExplainApi.OfferDecision of(Decision one) {
        return new ExplainApi.OfferDecision(one.at(), one.kind().name(), one.count(), names.rewrite(one.sentence()));
    }

    private JsonNode of(Advice advice) {
        var json = JsonNodeFactory.instance.objectNode().put("sentence", names.rewrite(advice.sentence()));
        return switch (advice) {
            case Advice.Connect a -> json.put("action", "connect");
            case Advice.Subscribe a ->
                json.put("action", "subscribe").put("role", a.role().value());
            case Advice.Revive a ->
                json.put("action", "revive").put("role", a.role().value());
            case Advice.ReconnectAgent a ->
                json.put("action", "reconnect-agent").put("agentId", a.agentId().value());
            case Advice.ReactivateAgent a ->
                json.put("action", "reactivate-agent")
                        .put("agentId", a.agentId().value());
            case Advice.PassRule a -> json.put("action", "pass-rule").put("rule", a.rule());
            case Advice.AskForLess a -> withAmounts(json.put("action", "ask-for-less"), a.atMost());
            case Advice.AskForLargerOffers a -> withAmounts(json.put("action", "ask-for-larger-offers"), a.atLeast());
            case Advice.FreeOnAgent a -> {
                json.put("action", "free-on-agent").put("agentId", a.agentId().value());
                var tasks = withAmounts(json, a.amounts()).putArray("tasks");
                for (var holder : a.holders()) {
                    var task = tasks.addObject()
                            .put("frameworkId", holder.task().frameworkId().value());
                    withAmounts(task.put("taskId", holder.task().taskId().value()), holder.amounts());
                }
                yield json;
            }
            case Advice.AnswerOffer a ->
                json.put("action", "answer-offer").put("offerId", a.offerId().value());
            case Advice.WaitForTurn a ->
                json.put("action", "wait-for-turn")
                        .put("frameworkId", a.frameworkId().value());
            case Advice.WaitForAllocator a ->
                json.put("action", "wait-for-allocator").put("until", a.until().toString());
            case Advice.Unreserve a ->
                json.put("action", "unreserve").put("role", a.owner().value());
            case Advice.WaitUntil a ->
                json.put("action", "wait-until").put("until", a.until().toString());
            case Advice.WaitForReclaim a ->
                json.put("action", "wait-until").put("until", a.until().toString());
            case Advice.RaiseLimit a ->
                quota(json.put("action", "raise-limit"), a.role().value(), a.resource(), a.by());
            case Advice.LowerGuarantee a ->
                quota(json.put("action", "lower-guarantee"), a.role().value(), a.resource(), a.by());
        };
    }

    private static ObjectNode quota(ObjectNode json, String role, String resource, Scalar by) {
        return json.put("role", role).put("resource", resource).put("by", by.units());
    }

    private static ObjectNode withAmounts(ObjectNode json, Resources resources) {
        amounts(resources).forEach(json.putObject("amounts")::put);
        return json;
    }

    private static Map<String, Double> amounts(Resources resources) {
        return units(resources.flattened().byName());
    }

    private static Map<String, Double> units(Map<String, ? extends Value> values) {
        var units = new LinkedHashMap<String, Double>();
        values.forEach((name, value) -> {
            if (value instanceof Scalar scalar) {
                units.put(name, scalar.units());
            }
        });
        return units;
    }
}
