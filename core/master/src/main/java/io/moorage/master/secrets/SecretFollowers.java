package io.moorage.master.secrets;

import io.moorage.engine.change.SecretId;
import io.moorage.engine.command.secrets.SecretAccess;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.protocol.api.SecretApi;
import java.util.Comparator;
import java.util.TreeMap;

/** Lists the tasks that follow a secret. */
final class SecretFollowers {
    private record Group(String name, String frameworkId, String onChange) {}

    private SecretFollowers() {}

    /** Visits every task, so call it on a worker. */
    static SecretApi.SecretFollowers of(SecretId id, ClusterState state, Sight sight) {
        var counts = new TreeMap<Group, Integer>(Comparator.comparing(Group::name)
                .thenComparing(Group::frameworkId)
                .thenComparing(Group::onChange));
        state.agents()
                .forEach(agent -> agent.tasks().values().stream()
                        .filter(task -> task.role().equals(id.role()))
                        .forEach(task -> SecretAccess.followed(task).stream()
                                .filter(secret -> new SecretId(id.role(), secret.name()).equals(id)
                                        && sight.task(state, task.key()))
                                .map(secret -> new Group(
                                        task.info().name(),
                                        task.key().frameworkId().value(),
                                        secret.onChange().orElseThrow().word()))
                                .distinct()
                                .forEach(group -> counts.merge(group, 1, Integer::sum))));
        return new SecretApi.SecretFollowers(counts.entrySet().stream()
                .map(entry -> new SecretApi.SecretFollower(
                        entry.getKey().name(),
                        entry.getKey().frameworkId(),
                        entry.getKey().onChange(),
                        entry.getValue()))
                .toList());
    }
}
