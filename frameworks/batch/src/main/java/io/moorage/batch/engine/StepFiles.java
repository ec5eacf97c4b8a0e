package io.moorage.batch.engine;

import io.moorage.api.AgentId;
import io.moorage.api.TaskFiles;
import io.moorage.batch.model.JobDefinition;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Connects the outputs of a workflow's steps to the inputs of later steps.
 *
 * <p>The leader relays the files between its agent connections and stores none, so agents need no route to each other.
 */
record StepFiles(BatchState state) {
    /** How often a task is rerun for lost outputs, beyond its attempts. */
    static final int RERUNS_MAX = 5;

    /** For a task whose agent is not recorded. Its outputs count as lost. */
    private static final AgentId UNKNOWN_AGENT = new AgentId("unknown");

    /** Returns the files of each task of a job that is ready to launch. */
    Optional<TaskFiles> of(Job job) {

        var inputs = producers(job).stream()
                .flatMap(producer -> finished(producer).mapToObj(ordinal -> input(producer, ordinal)))
                .toList();
        var outputs = job.definition().outputs();
        return inputs.isEmpty() && outputs.isEmpty() ? Optional.empty() : Optional.of(new TaskFiles(inputs, outputs));
    }

    /**
     * Reruns a task whose outputs are lost, and the step's other tasks on the same agent, whose outputs are likely to be
     * lost too. A report on a task that has been rerun since has no effect.
     *
     * @return false if the task has been rerun too often
     */
    boolean rerun(Job consumer, String lostTaskId) {
        for (var producer : producers(consumer)) {
            var lost = required(producer)
                    .filter(ordinal ->
                            producer.lastTaskId(ordinal).orElseThrow().value().equals(lostTaskId))
                    .findFirst();
            if (lost.isPresent()) {
                var agent = producer.lastAgentId(lost.getAsInt());
                var ordinals = required(producer)
                        .filter(ordinal -> producer.lastAgentId(ordinal).equals(agent))
                        .boxed()
                        .toList();
                if (ordinals.stream().anyMatch(ordinal -> exhausted(producer, ordinal))) {
                    return false;
                }
                ordinals.forEach(ordinal -> state.set(producer, ordinal, Outcome.NONE, producer.tries(ordinal)));
            }
        }
        return true;
    }

    private static boolean exhausted(Job producer, int ordinal) {
        return producer.tries(ordinal) >= producer.definition().retry().attempts() + RERUNS_MAX
                || producer.launches(ordinal) >= OutcomeChunk.LAUNCHES_MAX;
    }

    private List<Job> producers(Job job) {
        return state.workflowOf(job).map(workflow -> workflow.producers(job)).orElse(List.of());
    }

    private static TaskFiles.Input input(Job producer, int ordinal) {
        var work = producer.definition().work();
        var index = work instanceof JobDefinition.Work.Single
                ? ""
                : "/" + work.range().index(ordinal);
        return new TaskFiles.Input(
                producer.lastAgentId(ordinal).orElse(UNKNOWN_AGENT),
                producer.lastTaskId(ordinal).orElseThrow(),
                "inputs/" + producer.step().name() + index,
                isRequired(producer, ordinal));
    }

    private static IntStream finished(Job producer) {
        return IntStream.range(0, producer.tasks()).filter(ordinal -> producer.kind(ordinal) != Outcome.Kind.NONE);
    }

    private static IntStream required(Job producer) {
        return finished(producer).filter(ordinal -> isRequired(producer, ordinal));
    }

    private static boolean isRequired(Job producer, int ordinal) {
        return producer.definition().gang() ? producer.succeeded() : producer.kind(ordinal) == Outcome.Kind.SUCCEEDED;
    }
}
