package io.moorage.engine.sharing.status;

import java.time.Instant;

/**
 * What the planner will do for a demand if nothing changes.
 *
 * @param tasks how many tasks are lost to make room for the demand's next task or its gang
 * @param forMachine whether the preemption is postponed because a node pool may provide a machine
 */
public record NextStep(Instant at, int tasks, boolean forMachine) {}
