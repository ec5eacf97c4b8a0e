package io.moorage.engine.allocation;

import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.Value;
import io.moorage.engine.rule.OfferRule.AgentTest;
import io.moorage.link.Capabilities;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Which claimants the rules bar from which agents. Agents of which rules cannot tell one from the other are one class, and claimants
 * of which rules ask the same are one group: a rule is asked once for each pair of these, when either is new, and a cycle reads one
 * set of bits for each agent. Host names part agents only while somebody's rule reads them.
 */
final class Eligibility {
    private static final long[] NOBODY = {};

    private final Map<Traits, AgentClass> classes = new HashMap<>();
    private final Map<List<AgentTest>, Group> groups = new HashMap<>();
    private @Nullable Group[] groupOf = new Group[16];
    private @Nullable AgentClass[] classOf = new AgentClass[16];
    private @Nullable AgentInfo[] agents = new AgentInfo[16];
    private int hostnameReaders;

    /** What rules may read of an agent. */
    private record Traits(
            Optional<String> hostname,
            SortedMap<String, Value> attributes,
            Optional<FaultDomain> domain,
            boolean hasGpus,
            boolean filtersPorts,
            boolean separatesEnvironments) {}

    /** Claimants of which rules ask the same. */
    private static final class Group {
        private final List<AgentTest> tests;
        private long[] claimants = new long[1];
        private int size;

        Group(List<AgentTest> tests) {
            this.tests = tests;
        }

        boolean bars(AgentInfo agent) {
            return tests.stream().anyMatch(test -> !test.passes(agent));
        }

        boolean readsHostname() {
            return tests.stream().anyMatch(AgentTest::readsHostname);
        }
    }

    /** Agents that are alike, with the claimants that get nothing of them. */
    private static final class AgentClass {
        private final Traits traits;
        private final AgentInfo one;
        private long[] barred = NOBODY;
        private int size;

        AgentClass(Traits traits, AgentInfo one) {
            this.traits = traits;
            this.one = one;
        }

        void bar(long[] claimants) {
            barred = barred.length < claimants.length ? Arrays.copyOf(barred, claimants.length) : barred;
            for (int word = 0; word < claimants.length; word++) {
                barred[word] |= claimants[word];
            }
        }
    }

    /** The claimants that are offered nothing of the agent; empty if there is none. Not to be kept or changed. */
    long[] barred(int slot) {
        var of = slot < classOf.length ? classOf[slot] : null;
        return of == null ? NOBODY : of.barred;
    }

    /** From now on these are asked for the claimant; nothing is asked with none. */
    void ask(int claimant, List<AgentTest> tests) {
        if (claimant >= groupOf.length) {
            groupOf = Arrays.copyOf(groupOf, Math.max(claimant + 1, groupOf.length * 2));
        }
        var before = groupOf[claimant];
        if (before == null ? tests.isEmpty() : before.tests.equals(tests)) {
            return;
        }
        if (before != null) {
            leave(before, claimant);
        }
        if (!tests.isEmpty()) {
            join(groups.computeIfAbsent(tests, Group::new), claimant);
        }
    }

    private void leave(Group group, int claimant) {
        groupOf[claimant] = null;
        Bits.clear(group.claimants, claimant);
        classes.values().forEach(of -> Bits.clear(of.barred, claimant));
        if (--group.size == 0) {
            groups.remove(group.tests);
            if (group.readsHostname() && --hostnameReaders == 0) {
                classify();
            }
        }
    }

    private void join(Group group, int claimant) {
        groupOf[claimant] = group;
        group.claimants = Bits.with(group.claimants, claimant);
        if (group.size++ == 0 && group.readsHostname() && hostnameReaders++ == 0) {
            classify();
            return;
        }
        for (var of : classes.values()) {
            if (group.bars(of.one)) {
                of.barred = Bits.with(of.barred, claimant);
            }
        }
    }

    /** The agent is here, and such. */
    void put(int slot, AgentInfo agent) {
        if (slot >= agents.length) {
            int length = Math.max(slot + 1, agents.length * 2);
            agents = Arrays.copyOf(agents, length);
            classOf = Arrays.copyOf(classOf, length);
        }
        remove(slot);
        agents[slot] = agent;
        classify(slot, agent);
    }

    private void classify(int slot, AgentInfo agent) {
        var traits = traits(agent);
        var known = classes.get(traits);
        if (known == null) {
            known = new AgentClass(traits, agent);
            for (var group : groups.values()) {
                if (group.bars(agent)) {
                    known.bar(group.claimants);
                }
            }
            classes.put(traits, known);
        }
        known.size++;
        classOf[slot] = known;
    }

    /** All anew: host names matter from now on, or do not any more. */
    private void classify() {
        classes.clear();
        for (int slot = 0; slot < agents.length; slot++) {
            var agent = agents[slot];
            if (agent != null) {
                classify(slot, agent);
            }
        }
    }

    private Traits traits(AgentInfo agent) {
        return new Traits(
                hostnameReaders > 0 ? Optional.of(agent.hostname()) : Optional.empty(),
                agent.attributes(),
                agent.domain(),
                agent.hasGpus(),
                agent.filtersPorts(),
                agent.capabilities().contains(Capabilities.ENVIRONMENTS));
    }

    void remove(int slot) {
        var of = slot < classOf.length ? classOf[slot] : null;
        if (of == null) {
            return;
        }
        classOf[slot] = null;
        agents[slot] = null;
        if (--of.size == 0) {
            classes.remove(of.traits);
        }
    }

    AgentInfo agent(int slot) {
        return Objects.requireNonNull(agents[slot]);
    }

    /** What is asked for the claimant. */
    List<AgentTest> asked(int claimant) {
        var group = claimant < groupOf.length ? groupOf[claimant] : null;
        return group == null ? List.of() : group.tests;
    }

    /** How many kinds of agents are told apart. */
    int classes() {
        return classes.size();
    }

    /** A sentence if the claimant is barred from an agent that lacks nothing that is asked, or the other way round. */
    Optional<String> problem(int slot, AgentInfo agent, int claimant, List<AgentTest> tests) {
        boolean bars = tests.stream().anyMatch(test -> !test.passes(agent));
        return bars == Bits.holds(barred(slot), claimant)
                ? Optional.empty()
                : Optional.of("Claimant %d is barred from '%s': %s, the index says otherwise."
                        .formatted(claimant, agent.hostname(), bars));
    }
}
