package io.moorage.master.secrets;

import io.moorage.api.FrameworkId;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.api.scheduler.SchedulerCall.LaunchGroup;
import io.moorage.api.scheduler.SchedulerCall.Operation;
import java.util.TreeMap;

/** Encrypts the inline secrets in a framework's calls before they reach the engine, the grid or an agent's journal. */
public record InlineSecrets(Secrets secrets, FrameworkId framework) {
    public Batch encrypt(Batch batch) {
        return new Batch(batch.calls().stream()
                .map(call -> call instanceof Accept accept
                        ? new Accept(
                                accept.offerIds(),
                                accept.operations().stream()
                                        .map(this::operation)
                                        .toList(),
                                accept.filters())
                        : call)
                .toList());
    }

    private Operation operation(Operation operation) {
        return switch (operation) {
            case Convert convert -> convert;
            case Launch launch ->
                new Launch(launch.tasks().stream().map(this::task).toList());
            case LaunchGroup group ->
                new LaunchGroup(
                        group.executor(), group.tasks().stream().map(this::task).toList());
        };
    }

    private TaskInfo task(TaskInfo task) {
        if (task.secretReferences().isEmpty()) {
            return task;
        }
        var variables = new TreeMap<>(task.secrets());
        variables.replaceAll((name, secret) -> reference(secret));
        var files = new TreeMap<>(task.secretFiles());
        files.replaceAll((path, secret) -> reference(secret));
        return task.toBuilder()
                .secrets(variables)
                .secretFiles(files)
                .pullSecret(task.pullSecret().map(this::reference))
                .build();
    }

    private SecretReference reference(SecretReference secret) {
        if (secret.inline().isEmpty()) {
            return secret;
        }
        secrets.exchange().markCurrentUsed();
        return SecretReference.ofInline(
                secrets.cipher().encryptInline(framework, secret.inline().get()));
    }
}
