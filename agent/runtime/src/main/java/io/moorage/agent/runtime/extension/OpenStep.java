package io.moorage.agent.runtime.extension;

import io.moorage.api.RuntimeStatus;
import io.moorage.api.StepField;
import io.moorage.api.TaskStep;
import io.moorage.api.isolation.PreparationStep;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * A plugin's step with its declarations.
 *
 * @param permits bounds the threads that the step can leak by ignoring interrupts
 */
record OpenStep(
        GuardedExtension guarded, PreparationStep step, List<StepField> fields, Duration timeLimit, Semaphore permits) {
    static final int CALLS_MAX = 256;

    static OpenStep of(GuardedExtension guarded, PreparationStep step) throws ExtensionException {
        var fields = guarded.call("fields", () -> List.copyOf(step.fields()));
        var limit = guarded.call("timeLimit", step::timeLimit);
        if (fields.size() > TaskStep.FIELDS_MAX || !limit.isPositive() || limit.toDays() > 365) {
            throw new ExtensionException("%s must have at most %d fields, and a positive time limit of at most a year"
                    .formatted(guarded, TaskStep.FIELDS_MAX));
        }
        return new OpenStep(guarded, step, fields, limit, new Semaphore(CALLS_MAX, true));
    }

    RuntimeStatus status() {
        return new RuntimeStatus(TaskStep.PREFIX + guarded.name(), true, "", List.of(), fields);
    }
}
