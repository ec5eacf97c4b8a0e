package io.moorage.api.machine;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkInfo;

/** The framework labels that concern rented machines. Each has the value {@code true}. */
@Experimental
public final class MachineLabels {
    /** Only frameworks with this label are offered interruptible machines. */
    public static final String INTERRUPTIBLE = "moorage.machines.interruptible";

    /**
     * The framework sends {@link io.moorage.api.scheduler.SchedulerCall.KeepAgents} after each subscription. Until it has, it keeps every
     * rented agent.
     */
    public static final String KEEPS_AGENTS = "moorage.machines.keeps-agents";

    /** The plugin rents machines at present, so commands accept work that is too large for today's agents. */
    public static final String RENTS = "moorage.machines.rents";

    private MachineLabels() {}

    public static boolean has(FrameworkInfo framework, String label) {
        return "true".equals(framework.profile().labels().get(label));
    }
}
