package io.moorage.cli;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.cron.Jobs;
import io.moorage.cli.service.Lookup;
import io.moorage.cli.service.Services;
import io.moorage.cli.text.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "kill", description = "Kill a task, or all tasks of an app or cron job; apps replace killed tasks.")
final class KillVerb extends AskingVerb {
    @Parameters(paramLabel = "ID", description = "ID of an app, one of its tasks, or a cron job")
    private String id = "";

    KillVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        var services = new Services(master());
        switch (new Lookup(services).find(id)) {
            case Lookup.Target.ATask found -> {
                Answer answer = services.kill(found.task())
                        .orFail(
                                "Cannot kill task '%s'.".formatted(found.task().id()),
                                "List running tasks with 'moor ps --tasks'.");
                answer(answer.json());
                say("Stopping %s on %s; %s will start a replacement."
                        .formatted(
                                found.task().name(),
                                found.task().host(),
                                found.task().appId()));
            }
            case Lookup.Target.AnApp found -> {
                var appId = found.app().id();
                Answer answer = services.killAll(appId)
                        .orFail(
                                "Cannot kill the tasks of '%s'.".formatted(appId),
                                "Inspect the app with 'moor describe %s'.".formatted(appId));
                answer(answer.json());
                say("Stopping %s of %s; the app replaces killed tasks. To remove it: moor rm %s"
                        .formatted(Words.count(answer.json().path("tasks").size(), "task"), appId, appId));
            }
            case Lookup.Target.AJob found -> {
                var name = found.job().name();
                new Jobs(services.master())
                        .kill(name)
                        .orFail(
                                "Cannot kill the tasks of job '%s'.".formatted(name),
                                "Inspect the job with 'moor jobs %s'.".formatted(name));
                answer(Json.object().put("name", name));
                say("Stopping the tasks of job %s; its schedule stays active. To suspend it: moor jobs %s --suspend"
                        .formatted(name, name));
            }
            case Lookup.Target.AWorkload found ->
                throw FailedException.refused(
                        "Cannot kill '%s'.".formatted(id),
                        "Its plugin manages its tasks.",
                        "Use 'moor scale' or 'moor rm'.");
            case Lookup.Target.ABatch found ->
                throw FailedException.refused(
                        "Cannot kill '%s'.".formatted(id),
                        "It is a batch job, so killed tasks would be retried.",
                        "Cancel and delete the job with 'moor batch cancel %s'."
                                .formatted(found.job().id()));
            case Lookup.Target.AnotherTask found ->
                throw FailedException.refused(
                        "Cannot kill '%s'.".formatted(id),
                        "The task belongs to framework '%s' and can only be killed by that framework's scheduler."
                                .formatted(found.task().framework()),
                        "Use 'moor kill JOB' for a cron job or 'moor batch cancel ID' for a batch job.");
        }
        return ExitCode.OK;
    }
}
