package io.moorage.master.explain;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.allocation.QuotaStanding;
import io.moorage.engine.explain.Advice;
import io.moorage.engine.explain.ClaimantExplanation;
import io.moorage.engine.explain.ClaimantExplanation.AgentAnswer;
import io.moorage.engine.explain.ClaimantExplanation.Answers;
import io.moorage.engine.explain.Decision;
import io.moorage.engine.explain.Explanation;
import io.moorage.engine.explain.StarvedNote;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/** An explanation as readers of the API get it. Amounts are in units, mem and disk in MiB. */
final class ExplanationJson {
    private ExplanationJson() {}

    static JsonObject of(Explanation explanation, AgentNames names) {
        var json = of(explanation);
        nameAgents(json, names);
        return json;
    }

    private static void nameAgents(Object value, AgentNames names) {
        if (value instanceof JsonArray array) {
            array.forEach(item -> nameAgents(item, names));
        } else if (value instanceof JsonObject object) {
            if (object.getValue("sentence") instanceof String sentence) {
                object.put("sentence", names.rewrite(sentence));
            }
            object.forEach(field -> nameAgents(field.getValue(), names));
        }
    }

    static JsonObject of(Explanation explanation) {
        return new JsonObject()
                .put("at", explanation.at().toString())
                .put("claimants", array(explanation.claimants(), ExplanationJson::of))
                .put("claimantsInAll", explanation.claimantsInAll())
                .put("nobody", explanation.nobody().map(ExplanationJson::of).orElse(null));
    }

    private static JsonObject of(Explanation.NobodyThere nobody) {
        return new JsonObject()
                .put("sentence", nobody.sentence())
                .put("quotas", array(nobody.quotas(), ExplanationJson::of));
    }

    private static JsonObject of(ClaimantExplanation explained) {
        return new JsonObject()
                .put("frameworkId", explained.claimant().frameworkId().value())
                .put("role", explained.claimant().role().value())
                .put("share", explained.share())
                .put("weight", explained.weight())
                .put("before", explained.before())
                .put("wanting", explained.wanting())
                .put("outstanding", explained.outstanding())
                .put("agents", explained.agents())
                .put("offered", of(explained.offered()))
                .put(
                        "refusals",
                        array(
                                explained.refusals(),
                                refusal -> of(refusal.agents()).put("rule", refusal.rule())))
                .put("quotas", array(explained.quotas(), ExplanationJson::of))
                .put("starved", explained.starved().map(ExplanationJson::of).orElse(null))
                .put("lately", array(explained.lately(), ExplanationJson::of));
    }

    private static <T> JsonArray array(List<T> some, Function<T, JsonObject> json) {
        return new JsonArray(some.stream().map(json).toList());
    }

    private static JsonObject of(Answers answers) {
        return new JsonObject()
                .put("count", answers.count())
                .put("examples", array(answers.examples(), ExplanationJson::of));
    }

    private static JsonObject of(AgentAnswer answer) {
        return new JsonObject()
                .put("agentId", answer.agentId())
                .put("hostname", answer.hostname())
                .put("amounts", amounts(answer.amounts()))
                .put("sentence", answer.sentence())
                .put("advice", array(answer.advice(), ExplanationJson::of));
    }

    private static JsonObject of(QuotaStanding standing) {
        Quota quota = standing.quota();
        return new JsonObject()
                .put("role", standing.role().value())
                .put("guarantees", amounts(quota.guarantees()))
                .put("limits", amounts(quota.limits()))
                .put("consumed", amounts(standing.consumed()));
    }

    private static JsonObject of(StarvedNote note) {
        return new JsonObject()
                .put("role", note.role().value())
                .put("since", note.since().toString())
                .put("preempted", note.preempted())
                .put("at", note.at().toString())
                .put("sentence", note.sentence());
    }

    private static JsonObject of(Decision decision) {
        return new JsonObject()
                .put("at", decision.at().toString())
                .put("kind", decision.kind().name())
                .put("count", decision.count())
                .put("sentence", decision.sentence());
    }

    private static JsonObject of(Advice advice) {
        var json = new JsonObject().put("sentence", advice.sentence());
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
            case Advice.AskForLess a -> json.put("action", "ask-for-less").put("amounts", amounts(a.atMost()));
            case Advice.AskForLargerOffers a ->
                json.put("action", "ask-for-larger-offers").put("amounts", amounts(a.atLeast()));
            case Advice.FreeOnAgent a ->
                json.put("action", "free-on-agent")
                        .put("agentId", a.agentId().value())
                        .put("amounts", amounts(a.amounts()))
                        .put("tasks", array(a.holders(), ExplanationJson::of));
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
            case Advice.RaiseLimit a ->
                quota(json.put("action", "raise-limit"), a.role().value(), a.resource(), a.by());
            case Advice.LowerGuarantee a ->
                quota(json.put("action", "lower-guarantee"), a.role().value(), a.resource(), a.by());
        };
    }

    private static JsonObject quota(JsonObject json, String role, String resource, Scalar by) {
        return json.put("role", role).put("resource", resource).put("by", by.units());
    }

    private static JsonObject of(Advice.Holder holder) {
        return new JsonObject()
                .put("frameworkId", holder.task().frameworkId().value())
                .put("taskId", holder.task().taskId().value())
                .put("amounts", amounts(holder.amounts()));
    }

    private static JsonObject amounts(Resources some) {
        var json = new JsonObject();
        some.flattened().scalars().byName().forEach((name, value) -> {
            if (value instanceof Scalar scalar) {
                json.put(name, scalar.units());
            }
        });
        return json;
    }

    private static JsonObject amounts(SortedMap<String, Scalar> amounts) {
        var json = new JsonObject();
        amounts.forEach((name, amount) -> json.put(name, amount.units()));
        return json;
    }
}
