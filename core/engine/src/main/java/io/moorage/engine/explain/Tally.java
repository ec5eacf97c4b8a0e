package io.moorage.engine.explain;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.allocation.ClaimantReview;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.explain.ClaimantExplanation.AgentAnswer;
import io.moorage.engine.explain.ClaimantExplanation.Answers;
import io.moorage.engine.explain.ClaimantExplanation.Refusal;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.LiveAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Counts what is said of agents for one claimant; only of the first of each kind a sentence is made. */
final class Tally {
    private final Pair.Explained explained;
    private final ClaimantReview review;
    private final Count offered = new Count();
    private final Map<String, Count> refused = new LinkedHashMap<>();

    private static final class Count {
        private final List<AgentAnswer> examples = new ArrayList<>();
        private int count;

        void add(Supplier<AgentAnswer> answer) {
            count++;
            if (examples.size() < Explainer.EXAMPLES_MAX) {
                examples.add(answer.get());
            }
        }

        Answers answers() {
            return new Answers(count, examples);
        }
    }

    Tally(Pair.Explained explained, ClaimantReview review) {
        this.explained = explained;
        this.review = review;
        Rules.IN_ORDER.forEach(rule -> refused.put(rule.name(), new Count()));
    }

    void nobody(ClaimantRule rule, Claimant claimant) {
        count(rule.title())
                .add(() -> new AgentAnswer(
                        "", "", Resources.NONE, rule.sentence(claimant), List.of(rule.advice(claimant))));
    }

    void lacksClusterResource(String sentence) {
        count(ClusterResourceLack.NAME).add(() -> new AgentAnswer("", "", Resources.NONE, sentence, List.of()));
    }

    private Count count(String rule) {
        return refused.computeIfAbsent(rule, name -> new Count());
    }

    void add(LiveAgent agent) {
        var pair = new Pair(explained, review, agent);
        if (pair.wanted().anyRevocable()) {
            addRevocable(pair);
            return;
        }
        var granted = pair.granted();
        if (!pair.clusterOnHold()
                && !granted.isEmpty()
                && Amounts.lack(pair.wanted(), granted).isEmpty()) {
            offered.add(() -> answer(
                    pair,
                    granted,
                    "agent '%s' will be offered next: %s".formatted(pair.agentId(), Amounts.text(granted)),
                    List.of()));
            return;
        }
        reject(pair, Rules.IN_ORDER);
    }

    private void addRevocable(Pair pair) {
        if (!reject(pair, RevocableRules.IN_ORDER)) {
            var idle = RevocableRules.idle(pair);
            var sentence = "agent '%s' has %s idle for revocable tasks".formatted(pair.agentId(), Amounts.text(idle));
            offered.add(() -> answer(pair, idle, sentence, List.of()));
        }
    }

    /** Counts the first rule that rejects the agent, and returns whether one does. */
    private boolean reject(Pair pair, List<Rule> rules) {
        for (var rule : rules) {
            if (rule.saysNo(pair)) {
                count(rule.name()).add(() -> answer(pair, pair.free(), rule.sentence(pair), rule.advice(pair)));
                return true;
            }
        }
        return false;
    }

    private static AgentAnswer answer(Pair pair, Resources amounts, String sentence, List<Advice> advice) {
        return new AgentAnswer(pair.agentId(), pair.agent().info().hostname(), amounts, sentence, advice);
    }

    void awaited(AgentId agentId, Instant until) {
        count(AgentNotConnected.NAME)
                .add(() -> new AgentAnswer(
                        agentId.value(),
                        "",
                        Resources.NONE,
                        "agent '%s' has not re-registered with this master yet and has until %s to do so"
                                .formatted(agentId.value(), until),
                        List.of(new Advice.ReconnectAgent(agentId))));
    }

    /** It has not been here since an operator took it away, or since it was given up. */
    void away(AdmittedAgent agent) {
        var withheld = agent.withheld();
        count(withheld.isPresent() ? AgentWithheld.NAME : AgentNotConnected.NAME)
                .add(() -> new AgentAnswer(
                        agent.id().value(),
                        agent.hostname(),
                        Resources.NONE,
                        withheld.orElse("agent '%s' (%s) has been unreachable since %s"
                                .formatted(agent.id().value(), agent.hostname(), agent.since())),
                        agent.leftByOrder() ? List.of() : List.of(new Advice.ReconnectAgent(agent.id()))));
    }

    Answers offered() {
        return offered.answers();
    }

    List<Refusal> refusals() {
        return refused.entrySet().stream()
                .filter(entry -> entry.getValue().count > 0)
                .map(entry -> new Refusal(entry.getKey(), entry.getValue().answers()))
                .toList();
    }
}
