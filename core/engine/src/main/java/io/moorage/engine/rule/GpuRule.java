package io.moorage.engine.rule;

import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import java.util.Optional;

/** GPUs are scarce: agents that have some are kept for frameworks that say they use them, as by Mesos' {@code --filter_gpu_resources}. */
final class GpuRule implements OfferRule {
    private static final Optional<AgentTest> NO_GPUS = Optional.of(new NoGpus());

    @Override
    public String name() {
        return "gpus";
    }

    @Override
    public Optional<AgentTest> test(FrameworkInfo framework, Role role) {
        return framework.capabilities().contains(FrameworkCapability.GPU_RESOURCES) ? Optional.empty() : NO_GPUS;
    }

    private record NoGpus() implements AgentTest {
        @Override
        public boolean passes(AgentInfo agent) {
            return !agent.hasGpus();
        }

        @Override
        public String reason(AgentInfo agent) {
            return ("The agent has GPUs (%s), so it is only offered to frameworks with the GPU_RESOURCES capability. "
                            + "Add the capability, or start the masters with --filter-gpu-resources=false.")
                    .formatted(agent.resources().flattened().units(Resources.GPUS));
        }
    }
}
