package io.moorage.engine.preemption;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;

/**
 * A task that may be ended.
 *
 * @param frees what others may have when it is over, in plain scalars
 */
public record Candidate(TaskKey task, Role role, int priority, Resources frees) {}
