package io.moorage.agent.daemon;

import io.moorage.api.Blob;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Requests the secrets of tasks from the master. The methods block. */
record SecretRequests(MasterRequests master) {
    Map<TaskKey, List<Instant>> versions() throws InterruptedException {
        var versions = new HashMap<TaskKey, List<Instant>>();
        master.send(ToMaster.CheckSecrets::new, ToAgent.SecretVersions.class)
                .ifPresent(response -> response.tasks().forEach(task -> versions.put(task.task(), task.versions())));
        return versions;
    }

    List<Blob> resolve(ContainerConfig container, List<SecretReference> references)
            throws IOException, InterruptedException {
        var task = container.task();
        var result = master.send(
                        id -> new ToMaster.ResolveSecrets(
                                id,
                                new TaskKey(container.frameworkId(), task.taskId()),
                                task.executor().filter(ExecutorInfo::custom).isPresent(),
                                references),
                        ToAgent.SecretValues.class)
                .orElseThrow(() -> new IOException("Waiting for secrets: no response from the master."));
        if (!result.problem().isEmpty()) {
            throw new IOException(result.problem());
        }
        return result.values();
    }
}
