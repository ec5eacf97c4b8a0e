package io.moorage.engine.explain;

import io.moorage.api.AgentId;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.LeftReason;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.engine.allocation.Snapshot;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.explain.ClaimantExplanation.AgentAnswer;
import io.moorage.engine.explain.ClaimantExplanation.Answers;
import io.moorage.engine.explain.ClaimantExplanation.Refusal;
import java.util.Optional;

/**
 * Has an allocator say why it does not grant what no rule keeps back, for each agent that an explanation names. Runs where the allocator
 * does, on a snapshot of the moment of the explanation; throws what the allocator throws.
 */
public final class AllocatorReasons {
    private final SnapshotAllocator allocator;
    private final Snapshot snapshot;
    private final AllocationSnapshot values;

    private AllocatorReasons(SnapshotAllocator allocator, Snapshot snapshot) {
        this.allocator = allocator;
        this.snapshot = snapshot;
        values = snapshot.values();
    }

    /** Whether there is anything to ask an allocator. */
    static boolean wanted(Explanation explanation) {
        return explanation.claimants().stream()
                .flatMap(claimant -> claimant.refusals().stream())
                .anyMatch(AllocatorReasons::wanted);
    }

    private static boolean wanted(Refusal refusal) {
        return refusal.rule().equals(LeftByAllocator.NAME) || refusal.rule().equals(NotDecidedYet.NAME);
    }

    /** The explanation with what the allocator says; one that says nothing changes nothing. */
    public static Explanation add(Explanation explanation, Snapshot snapshot, SnapshotAllocator allocator) {
        var reasons = new AllocatorReasons(allocator, snapshot);
        return explanation.with(
                explanation.claimants().stream().map(reasons::add).toList());
    }

    private ClaimantExplanation add(ClaimantExplanation explained) {
        return explained.with(explained.refusals().stream()
                .map(refusal -> wanted(refusal) ? add(explained.claimant(), refusal) : refusal)
                .toList());
    }

    private Refusal add(Claimant claimant, Refusal refusal) {
        var examples = refusal.agents().examples().stream()
                .map(answer -> reason(claimant, answer)
                        .map(reason -> add(claimant, answer, reason))
                        .orElse(answer))
                .toList();
        return new Refusal(refusal.rule(), new Answers(refusal.agents().count(), examples));
    }

    private Optional<LeftReason> reason(Claimant claimant, AgentAnswer answer) {
        var agent = values.agents().stream()
                .filter(one -> one.id().equals(new AgentId(answer.agentId())))
                .findFirst();
        return agent.flatMap(one -> reason(claimant, one));
    }

    private Optional<LeftReason> reason(Claimant claimant, OfferableAgent agent) {
        return values.claimants().stream()
                .filter(one -> one.frameworkId().equals(claimant.frameworkId())
                        && one.role().equals(claimant.role()))
                .findFirst()
                .flatMap(one -> allocator.whyLeft(values, agent, one));
    }

    private AgentAnswer add(Claimant claimant, AgentAnswer answer, LeftReason reason) {
        var said = reason.sentence();
        var shown = said.length() <= LeftReason.SENTENCE_MAX ? said : said.substring(0, LeftReason.SENTENCE_MAX);
        var advice = reason.untilAnswered()
                ? snapshot.unanswered(claimant.frameworkId(), claimant.role()).stream()
                        .<Advice>map(offer -> new Advice.AnswerOffer(offer.id(), offer.frameworkId()))
                        .toList()
                : answer.advice();
        return new AgentAnswer(
                answer.agentId(),
                answer.hostname(),
                answer.amounts(),
                "%s. Allocator's reason: %s".formatted(answer.sentence(), shown),
                advice);
    }
}
