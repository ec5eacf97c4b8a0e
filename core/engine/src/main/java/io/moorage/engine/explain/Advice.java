package io.moorage.engine.explain;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.Value.Scalar;
import io.moorage.api.machine.MachineLabels;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** What would have to change so that a rule does not say no any more. */
public sealed interface Advice {
    String sentence();

    /** The scheduler is to connect. */
    record Connect(FrameworkId frameworkId) implements Advice {
        @Override
        public String sentence() {
            return "start the scheduler of framework '%s'".formatted(frameworkId.value());
        }
    }

    /** It is to subscribe in that role, too. */
    record Subscribe(FrameworkId frameworkId, Role role) implements Advice {
        @Override
        public String sentence() {
            return "subscribe framework '%s' to role '%s'".formatted(frameworkId.value(), role.value());
        }
    }

    record Revive(FrameworkId frameworkId, Role role) implements Advice {
        @Override
        public String sentence() {
            return "have framework '%s' revive offers for role '%s'".formatted(frameworkId.value(), role.value());
        }
    }

    record ReconnectAgent(AgentId agentId) implements Advice {
        @Override
        public String sentence() {
            return "start agent '%s', or check why it cannot reach the master".formatted(agentId.value());
        }
    }

    record ReactivateAgent(AgentId agentId) implements Advice {
        @Override
        public String sentence() {
            return "reactivate agent '%s' once any drain has finished".formatted(agentId.value());
        }
    }

    /** The framework is to say otherwise what it can do or wants, or the agent what it is. */
    record PassRule(String rule, FrameworkId frameworkId, AgentId agentId) implements Advice {
        @Override
        public String sentence() {
            return switch (rule) {
                case "gpus" ->
                    "subscribe framework '%s' with the GPU_RESOURCES capability, or start the master with --filter-gpu-resources=false"
                            .formatted(frameworkId.value());
                case "region" ->
                    "subscribe framework '%s' with the REGION_AWARE capability".formatted(frameworkId.value());
                case "interruptible" ->
                    "subscribe framework '%s' with the label %s=true, if its tasks may be interrupted"
                            .formatted(frameworkId.value(), MachineLabels.INTERRUPTIBLE);
                case "firewall" -> "run agent '%s' as root, with nftables".formatted(agentId.value());
                case "environments" -> "upgrade agent '%s'".formatted(agentId.value());
                case UnknownKind.NAME ->
                    "subscribe framework '%s' with the REVOCABLE_RESOURCES capability".formatted(frameworkId.value());
                default ->
                    "have framework '%s' change its %s, or change the attributes of agent '%s'"
                            .formatted(frameworkId.value(), rule.replace('-', ' '), agentId.value());
            };
        }
    }

    /** The agent is too small for it whatever becomes free. */
    record AskForLess(AgentId agentId, Resources atMost) implements Advice {
        @Override
        public String sentence() {
            return "request at most %s to fit on agent '%s', or add a larger agent"
                    .formatted(Amounts.text(atMost), agentId.value());
        }
    }

    /** The agent's estimator holds enough back until then. */
    record WaitForReclaim(AgentId agentId, Instant until) implements Advice {
        @Override
        public String sentence() {
            return "wait until %s, when agent '%s' is expected to reclaim enough".formatted(until, agentId.value());
        }
    }

    /** It is to subscribe with a larger slice, or none. */
    record AskForLargerOffers(FrameworkId frameworkId, Role role, Resources atLeast) implements Advice {
        @Override
        public String sentence() {
            return "have framework '%s' request offers of at least %s in role '%s'"
                    .formatted(frameworkId.value(), Amounts.text(atLeast), role.value());
        }
    }

    /** So much of the agent is to become free; these tasks hold enough. */
    record FreeOnAgent(AgentId agentId, Resources amounts, List<Holder> holders) implements Advice {
        public FreeOnAgent {
            holders = List.copyOf(holders);
        }

        @Override
        public String sentence() {
            return "free %s on agent '%s'%s"
                    .formatted(
                            Amounts.text(amounts),
                            agentId.value(),
                            holders.isEmpty()
                                    ? ""
                                    : holders.stream().map(Holder::text).collect(Collectors.joining(", ", ": ", "")));
        }
    }

    /** A task in the way, with the name of its framework. */
    record Holder(TaskKey task, String framework, Resources amounts) {
        String text() {
            return "task '%s' of framework '%s' holds %s"
                    .formatted(task.taskId().value(), framework, Amounts.text(amounts));
        }
    }

    /** The offer is to be answered; if nobody does, it is rescinded in time. */
    record AnswerOffer(OfferId offerId, FrameworkId frameworkId) implements Advice {
        @Override
        public String sentence() {
            return "have framework '%s' accept or decline offer '%s'".formatted(frameworkId.value(), offerId.value());
        }
    }

    /** It is offered to others first. */
    record WaitForTurn(FrameworkId frameworkId) implements Advice {
        @Override
        public String sentence() {
            return "wait for framework '%s' to decline the offer".formatted(frameworkId.value());
        }
    }

    /** @param until when it, or the master in its place, has decided */
    record WaitForAllocator(String allocator, Instant until) implements Advice {
        @Override
        public String sentence() {
            return "check again at %s, when allocator '%s' or the built-in fallback will have decided"
                    .formatted(until, allocator);
        }
    }

    /** @param type a static one is undone where the agent is configured, the other by an operator or its framework */
    record Unreserve(AgentId agentId, Role owner, Reservation.Type type) implements Advice {
        @Override
        public String sentence() {
            return (type == Reservation.Type.STATIC
                            ? "restart agent '%s' with a smaller reservation for role '%s' in --resources, or run in that role"
                            : "release the reservation on agent '%s' for role '%s', or run in that role")
                    .formatted(agentId.value(), owner.value());
        }
    }

    /** The filter ends then; a revive ends it at once. */
    record WaitUntil(Instant until, FrameworkId frameworkId, Role role) implements Advice {
        @Override
        public String sentence() {
            return "wait until %s, or have framework '%s' revive offers".formatted(until, frameworkId.value());
        }
    }

    record RaiseLimit(Role role, String resource, Scalar by) implements Advice {
        @Override
        public String sentence() {
            return "raise the limit of role '%s' by %s".formatted(role.value(), Amounts.text(resource, by));
        }
    }

    record LowerGuarantee(Role role, String resource, Scalar by) implements Advice {
        @Override
        public String sentence() {
            return "lower the guarantee of role '%s' by %s, or add that much capacity to the cluster"
                    .formatted(role.value(), Amounts.text(resource, by));
        }
    }
}
