package io.moorage.agent.daemon;

import io.moorage.api.Blob;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.util.List;

/** Requests the secrets of starting tasks from the master. */
record SecretRequests(MasterRequests master) {
    List<Blob> resolve(ContainerConfig container) throws IOException, InterruptedException {
        var task = container.task();
        var result = master.send(
                        id -> new ToMaster.ResolveSecrets(
                                id,
                                new TaskKey(container.frameworkId(), task.taskId()),
                                task.executor().filter(ExecutorInfo::custom).isPresent(),
                                task.secretReferences()),
                        ToAgent.SecretValues.class)
                .orElseThrow(() -> new IOException("Waiting for secrets: no response from the master."));
        if (!result.problem().isEmpty()) {
            throw new IOException(result.problem());
        }
        return result.values();
    }
}
