package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.kind.SingleTask;

/** A task of any framework, as the master reports it. */
record FrameworkTask(MasterClient master, PlacedTask task) implements SingleTask {
    @Override
    public String id() {
        return task.id();
    }

    @Override
    public String label() {
        return "task %s of framework %s".formatted(id(), task.framework());
    }

    @Override
    public Sandbox sandbox() {
        return new Sandbox(master, task.frameworkId(), id(), task.agentId());
    }

    @Override
    public void describe(Verb verb) {
        verb.say("%s: %s".formatted(id(), task.state()));
        verb.say("  framework   " + task.framework());
        verb.say("  agent       " + task.agentId());
        printErrors(verb, task.json());
    }

    @Override
    public void kill(Verb verb) {
        throw FailedException.refused(
                cannot("kill"),
                "The task belongs to framework '%s' and can only be killed by that framework's scheduler."
                        .formatted(task.framework()),
                "Use 'moor kill ID' for a cron job or pod, or 'moor batch cancel ID' for a batch job.");
    }

    @Override
    public FailedException unsupported(String command) {
        return FailedException.refused(
                cannot(command), "Expected an app, but found %s.".formatted(label()), "List the apps with 'moor ps'.");
    }
}
