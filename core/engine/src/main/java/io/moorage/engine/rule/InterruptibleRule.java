package io.moorage.engine.rule;

import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineLabels;
import java.util.Optional;

/** A provider can take an interruptible machine back at any time, so only frameworks that opt in are offered one. */
final class InterruptibleRule implements OfferRule {
    private static final Optional<AgentTest> RELIABLE = Optional.of(new Reliable());

    @Override
    public String name() {
        return "interruptible";
    }

    @Override
    public Optional<AgentTest> test(FrameworkInfo framework, Role role) {
        return MachineLabels.has(framework, MachineLabels.INTERRUPTIBLE) ? Optional.empty() : RELIABLE;
    }

    private record Reliable() implements AgentTest {
        @Override
        public boolean passes(AgentInfo agent) {
            return !MachineAttributes.interruptible(agent.attributes());
        }

        @Override
        public String reason(AgentInfo agent) {
            return "The agent's machine is interruptible, so it is only offered to frameworks with the label %s=true."
                    .formatted(MachineLabels.INTERRUPTIBLE);
        }
    }
}
