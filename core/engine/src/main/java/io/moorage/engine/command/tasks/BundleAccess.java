package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.tenancy.Environment;
import io.moorage.engine.state.ClusterState;
import java.util.stream.Stream;

/** Decides whether the master serves a bundle. An agent can read only those that a task which it is starting could use. */
public final class BundleAccess {
    private BundleAccess() {}

    public static boolean allows(ClusterState state, AgentId requester, Role role) {
        return state.agent(requester).stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> task.latest() == TaskState.TASK_STAGING || task.latest() == TaskState.TASK_STARTING)
                .anyMatch(task -> Environment.shareBundles(task.role(), role)
                        && bundles(task.info()).findAny().isPresent());
    }

    /** Returns whether the agent may store images for the role, which it may only while it runs a build of that role. */
    public static boolean allowsImageUpload(ClusterState state, AgentId requester, Role role) {
        return state.agent(requester).stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .anyMatch(task ->
                        !task.latest().terminal() && task.role().equals(role) && ImageBuild.isBuild(task.info()));
    }

    /** Returns the IDs of the bundles of a task and of its executor, including their images. */
    public static Stream<String> bundles(TaskInfo task) {
        var fetched = Stream.concat(Stream.of(task.command()), task.executor().map(ExecutorInfo::command).stream())
                .flatMap(command -> command.uris().stream())
                .flatMap(uri -> uri.bundle().stream());
        return Stream.of(
                        fetched,
                        task.python().stream().flatMap(python -> python.bundles().stream()),
                        StoredImage.usedBy(task).map(StoredImage::bundleId))
                .flatMap(ids -> ids);
    }
}
