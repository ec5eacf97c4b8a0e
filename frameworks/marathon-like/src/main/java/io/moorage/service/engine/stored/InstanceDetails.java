package io.moorage.service.engine.stored;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.CheckStatus;
import io.moorage.api.HealthResult;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.volume.VolumeBinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state that only some instances have.
 *
 * @param containers those of a pod, in the order of its definition; empty for an app
 * @param checkResult the last result of an app's {@code check}, in Marathon's JSON
 * @param bindingId the {@link VolumeBinding#id} of a resident instance
 * @param healthResults the last reported state of each health check of an app
 * @param stale whether a file with {@code "onChange": "restart"} has changed; never undone
 * @param failedAt the time of the latest failed health check, once one has failed as often in a row as it may
 * @param toleratedFailures the failed health checks in a row, while they are too few to stop the traffic; otherwise 0
 * @param keptDirectories the paths whose content its agent keeps, by the name of Docker's volume
 */
public record InstanceDetails(
        List<ContainerState> containers,
        Optional<ObjectNode> checkResult,
        Optional<String> bindingId,
        List<HealthResult> healthResults,
        boolean stale,
        Optional<Instant> failedAt,
        int toleratedFailures,
        Map<String, String> keptDirectories) {

    static final InstanceDetails NONE = new InstanceDetails(
            List.of(), Optional.empty(), Optional.empty(), List.of(), false, Optional.empty(), 0, Map.of());

    public InstanceDetails {
        containers = List.copyOf(containers);
        keptDirectories = Map.copyOf(keptDirectories);
    }

    public static InstanceDetails staged(AppDefinition app, String instanceId, Instant now) {
        return app.pod()
                .map(pod -> new InstanceDetails(
                        pod.containers().stream()
                                .map(container -> new ContainerState(
                                        ContainerState.taskId(instanceId, container.name()),
                                        container.name(),
                                        TaskState.TASK_STAGING,
                                        !container.task().healthChecks().isEmpty(),
                                        Optional.empty(),
                                        now))
                                .toList(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        false,
                        Optional.empty(),
                        0,
                        Map.of()))
                .orElse(NONE);
    }

    InstanceDetails withStatus(int container, TaskStatus status) {
        var changed = new ArrayList<>(containers);
        changed.set(container, containers.get(container).after(status));
        return new InstanceDetails(
                changed, checkResult, bindingId, healthResults, stale, failedAt, toleratedFailures, keptDirectories);
    }

    public InstanceDetails withCheck(CheckStatus status) {
        var json = JsonText.object();
        switch (status) {
            case CheckStatus.Http http ->
                http.statusCode().ifPresent(value -> json.putObject("http").put("statusCode", value));
            case CheckStatus.Tcp(var succeeded) ->
                succeeded.ifPresent(value -> json.putObject("tcp").put("succeeded", value));
            case CheckStatus.Command(var code) ->
                code.ifPresent(value -> json.putObject("command").put("exitCode", value));
        }
        return new InstanceDetails(
                containers,
                json.isEmpty() ? Optional.empty() : Optional.of(json),
                bindingId,
                healthResults,
                stale,
                failedAt,
                toleratedFailures,
                keptDirectories);
    }

    public InstanceDetails withHealth(List<HealthResult> results) {
        return new InstanceDetails(
                containers, checkResult, bindingId, results, stale, failedAt, toleratedFailures, keptDirectories);
    }

    public InstanceDetails asStale() {
        return new InstanceDetails(
                containers, checkResult, bindingId, healthResults, true, failedAt, toleratedFailures, keptDirectories);
    }

    public boolean failed() {
        return failedAt.isPresent();
    }

    public InstanceDetails withFailedAt(Optional<Instant> now) {
        return new InstanceDetails(
                containers, checkResult, bindingId, healthResults, stale, now, toleratedFailures, keptDirectories);
    }

    public InstanceDetails withToleratedFailures(int failures) {
        return new InstanceDetails(
                containers, checkResult, bindingId, healthResults, stale, failedAt, failures, keptDirectories);
    }

    /** Adds the directories of a container that has started. */
    public InstanceDetails withKeptDirectories(Map<String, String> added) {
        var all = new HashMap<>(keptDirectories);
        all.putAll(added);
        return new InstanceDetails(
                containers, checkResult, bindingId, healthResults, stale, failedAt, toleratedFailures, all);
    }

    public InstanceDetails boundTo(VolumeBinding binding) {
        return new InstanceDetails(
                containers,
                checkResult,
                Optional.of(binding.id()),
                healthResults,
                stale,
                failedAt,
                toleratedFailures,
                keptDirectories);
    }

    public Stream<ContainerState> live() {
        return containers.stream().filter(container -> !container.state().terminal());
    }

    /** Returns false if any live container is unhealthy, true if all pass their checks, and otherwise empty. */
    Optional<Boolean> healthy() {
        var results = live().filter(ContainerState::checked)
                .map(ContainerState::healthy)
                .toList();
        if (results.contains(Optional.of(false))) {
            return Optional.of(false);
        }
        return results.contains(Optional.<Boolean>empty())
                        || containers.stream().noneMatch(ContainerState::checked)
                ? Optional.empty()
                : Optional.of(true);
    }
}
