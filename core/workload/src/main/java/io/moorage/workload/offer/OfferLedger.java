package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.workload.offer.Verdict.Reason;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The in-memory offer statistics of one waiting workload: counts and the latest verdict per agent. */
@Experimental
public final class OfferLedger {
    /** The maximum number of agents whose latest verdict is kept. The oldest verdict is evicted first. */
    public static final int AGENTS_MAX = 50;

    private final Instant since;
    private final Map<Refusal, Integer> rejected = new TreeMap<>(Refusal.IN_ORDER);
    private final Map<AgentId, Entry> lastByAgent = new LinkedHashMap<>();
    private int processed;
    private int unused;
    private Optional<Instant> lastUnusedAt = Optional.empty();
    private Optional<Instant> lastUsedAt = Optional.empty();

    OfferLedger(Instant since) {
        this.since = since;
    }

    /**
     * The latest verdict for an agent. {@link Verdict.Yes} means that the offer was used.
     *
     * @param decider the name of the decider that rejected the offer, or empty if the offer was used
     */
    public record Entry(AgentId agentId, String host, String decider, Verdict verdict, Instant at) {
        private Optional<Refusal> refusal() {
            return verdict instanceof Verdict.No no ? Optional.of(new Refusal(decider, no.reason())) : Optional.empty();
        }
    }

    /** Which decider said no, and for lack of what. */
    private record Refusal(String decider, Reason reason) {
        static final Comparator<Refusal> IN_ORDER =
                Comparator.comparing(Refusal::reason).thenComparing(Refusal::decider);
    }

    /**
     * The rejection counts for one decider and reason.
     *
     * @param offers the number of offers rejected since the last launch
     * @param agents the number of agents for which this is the latest verdict
     */
    public record Refusals(String decider, Reason reason, int offers, int agents) {}

    void answered(AgentOffer offer, OfferMatcher.Answer answer, Instant now) {
        var verdict = answer.verdict();
        var entry = new Entry(offer.agentId(), offer.host(), answer.decider(), verdict, now);
        processed++;
        if (verdict instanceof Verdict.Yes) {
            lastUsedAt = Optional.of(now);
            rejected.clear();
        } else {
            unused++;
            lastUnusedAt = Optional.of(now);
            entry.refusal().ifPresent(refusal -> rejected.merge(refusal, 1, Integer::sum));
        }
        lastByAgent.remove(offer.agentId());
        lastByAgent.put(offer.agentId(), entry);
        if (lastByAgent.size() > AGENTS_MAX) {
            lastByAgent.remove(lastByAgent.keySet().iterator().next());
        }
    }

    /** Returns the time at which the workload started waiting. */
    public Instant since() {
        return since;
    }

    /** Returns the number of offers evaluated. */
    public int processed() {
        return processed;
    }

    public int unused() {
        return unused;
    }

    public Optional<Instant> lastUnusedAt() {
        return lastUnusedAt;
    }

    public Optional<Instant> lastUsedAt() {
        return lastUsedAt;
    }

    /** Returns the number of offers rejected since the last launch, by reason. */
    public Map<Reason, Integer> rejectedSinceLaunch() {
        return byReason(rejected);
    }

    /** Returns the number of agents whose latest verdict is a rejection, by reason. */
    public Map<Reason, Integer> rejectedLast() {
        return byReason(last());
    }

    private static Map<Reason, Integer> byReason(Map<Refusal, Integer> counts) {
        var sums = new EnumMap<Reason, Integer>(Reason.class);
        counts.forEach((refusal, count) -> sums.merge(refusal.reason(), count, Integer::sum));
        return sums;
    }

    private Map<Refusal, Integer> last() {
        var counts = new HashMap<Refusal, Integer>();
        lastByAgent
                .values()
                .forEach(entry -> entry.refusal().ifPresent(refusal -> counts.merge(refusal, 1, Integer::sum)));
        return counts;
    }

    /** Returns the rejection counts per decider, in the order of {@link Reason}. */
    public List<Refusals> refusals() {
        var last = last();
        return rejected.entrySet().stream()
                .map(entry -> new Refusals(
                        entry.getKey().decider(),
                        entry.getKey().reason(),
                        entry.getValue(),
                        last.getOrDefault(entry.getKey(), 0)))
                .toList();
    }

    /** Returns the latest verdicts for up to {@link #AGENTS_MAX} agents, oldest first. */
    public Collection<Entry> lastAnswers() {
        return Collections.unmodifiableCollection(lastByAgent.values());
    }

    /** Returns the explanation for each agent whose latest offer was not used, oldest first. */
    public List<String> sentences() {
        return lastByAgent.values().stream()
                .map(entry -> entry.verdict().sentence())
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }
}
