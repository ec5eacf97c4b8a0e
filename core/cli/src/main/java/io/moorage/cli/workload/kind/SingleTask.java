package io.moorage.cli.workload.kind;

import io.moorage.cli.tasks.client.Sandbox;
import java.util.List;

/** One task as the target of a workload command. */
public interface SingleTask extends Workload {
    Sandbox sandbox();

    @Override
    default String kind() {
        return "task";
    }

    @Override
    default List<Sandbox> sandboxes() {
        return List.of(sandbox());
    }

    @Override
    default List<Sandbox> running() {
        return sandboxes();
    }
}
