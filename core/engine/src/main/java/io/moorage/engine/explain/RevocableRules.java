package io.moorage.engine.explain;

import io.moorage.api.Resources;
import java.util.List;

/** The rules for a task that asks for revocable resources. Outstanding offers do not count, because they soon return. */
final class RevocableRules {
    static final List<Rule> IN_ORDER = List.of(
            new ClusterOnHold(),
            new AgentNotConnected(),
            new AgentWithheld(),
            new Barred("region"),
            new Barred("gpus"),
            new Barred("interruptible"),
            new Barred("offer constraints"),
            new Barred("firewall"),
            new Barred("environments"),
            new NotLending(),
            new NoDeviceFits(true),
            new TooLittleIdle(),
            new NoDeviceFits(false),
            new OverLimit());

    private RevocableRules() {}

    /** Returns the plain amounts that the claimant could use on the agent. */
    static Resources idle(Pair pair) {
        return pair.review().idle(pair.agent());
    }

    private static Resources wanted(Pair pair) {
        return pair.wanted().scalars();
    }

    private record NotLending() implements Rule {
        @Override
        public String name() {
            return "no-revocable";
        }

        @Override
        public boolean saysNo(Pair pair) {
            return !pair.agent().lendsIdleResources() || !pair.review().wantsRevocable();
        }

        @Override
        public String sentence(Pair pair) {
            if (!pair.review().wantsRevocable()) {
                return "the framework does not ask for revocable resources in this role";
            }
            return "agent '%s' is configured with its own revocable resources, and lends no others"
                    .formatted(pair.agentId());
        }

        @Override
        public List<Advice> advice(Pair pair) {
            return List.of();
        }
    }

    private record TooLittleIdle() implements Rule {
        @Override
        public String name() {
            return "too-little-idle";
        }

        @Override
        public boolean saysNo(Pair pair) {
            return !lack(pair).isEmpty();
        }

        private static Resources lack(Pair pair) {
            return Amounts.lack(wanted(pair), idle(pair));
        }

        @Override
        public String sentence(Pair pair) {
            var agent = pair.agent();
            var lack = lack(pair);
            var delays = new ReclaimDelays(agent, lack).text();
            if (agent.estimate().paused()) {
                return "agent '%s' %s".formatted(pair.agentId(), delays.orElseThrow());
            }
            var keptFor = pair.review().idleKeptFor(agent);
            if (keptFor.isPresent()) {
                return "agent '%s' is collecting idle resources for waiting work of role '%s'"
                        .formatted(pair.agentId(), keptFor.get().value());
            }
            return "agent '%s' is short by %s for revocable work: %s, and revocable tasks hold %s"
                    .formatted(
                            pair.agentId(),
                            Amounts.text(lack),
                            agent.estimate()
                                    .offReason()
                                    .map(reason -> "reclaim is off (%s)".formatted(reason))
                                    .or(() -> delays.map(text -> "it " + text))
                                    .orElse("%s is reclaimed"
                                            .formatted(Amounts.text(Amounts.ofLacking(agent.reclaimed(), lack)))),
                            Amounts.text(Amounts.ofLacking(agent.used().revocable(), lack)));
        }

        @Override
        public List<Advice> advice(Pair pair) {
            var agent = pair.agent();
            var lack = lack(pair);
            var end = new ReclaimDelays(agent, lack).end();
            if (end.isPresent() && !agent.estimate().paused()) {
                return List.of(new Advice.WaitForReclaim(agent.id(), end.get()));
            }
            // A smaller request cannot help if nothing is idle of a resource.
            var atMost = Amounts.ofLacking(idle(pair), lack);
            return atMost.byName().size() < lack.byName().size()
                    ? List.of()
                    : List.of(new Advice.AskForLess(agent.id(), atMost));
        }
    }

    private record OverLimit() implements Rule {
        @Override
        public String name() {
            return "quota-limit";
        }

        @Override
        public boolean saysNo(Pair pair) {
            return !lack(pair).isEmpty();
        }

        private static Resources lack(Pair pair) {
            return Amounts.lack(wanted(pair), pair.review().withinRevocableLimits(wanted(pair), pair.allOffers()));
        }

        @Override
        public String sentence(Pair pair) {
            return "role '%s' would exceed a quota limit by %s, counting its revocable tasks"
                    .formatted(pair.review().claimant().role().value(), Amounts.text(lack(pair)));
        }

        @Override
        public List<Advice> advice(Pair pair) {
            return List.of();
        }
    }
}
