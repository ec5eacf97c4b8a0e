package io.moorage.simulation;

import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskKey;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.engine.command.tasks.BundleAccess;
import io.moorage.link.ToAgent;
import io.moorage.link.ToAgent.InputData;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Holds back an agent's containers until their bundles and inputs have arrived, and serves the outputs of its own tasks. A simulated
 * archive contains the ID of the task that wrote it.
 */
final class SimTaskFiles {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private record Transfer(ContainerConfig config, int position, String received) {
        List<TaskFiles.Input> inputs() {
            return config.task().files().map(TaskFiles::inputs).orElse(List.of());
        }
    }

    private final SimWorld world;
    private final SimHost host;
    private final Consumer<ContainerConfig> start;
    private final Map<Long, Transfer> waiting = new HashMap<>();
    private final Map<Long, ContainerConfig> waitingForBundle = new HashMap<>();
    private final Function<ContainerId, Optional<Role>> roles;
    private Optional<SimLink> link = Optional.empty();
    private long requestIds;

    SimTaskFiles(
            SimWorld world,
            SimHost host,
            Function<ContainerId, Optional<Role>> roles,
            Consumer<ContainerConfig> start) {
        this.roles = roles;
        this.world = world;
        this.host = host;
        this.start = start;
    }

    void launch(ContainerConfig config) {
        if (bundleOf(config).isPresent()) {
            waitingForBundle.put(++requestIds, config);
            requestBundle(requestIds);
        } else {
            proceed(new Transfer(config, 0, ""));
        }
    }

    /** Returns the digest of the task's first bundle. */
    private static Optional<String> bundleOf(ContainerConfig config) {
        return BundleAccess.bundles(config.task()).findFirst().map(BundleManifest::digestOf);
    }

    private void requestBundle(long id) {
        var config = waitingForBundle.get(id);
        if (config != null) {
            link.ifPresent(open -> roles.apply(config.containerId())
                    .ifPresent(role -> open.sendToMaster(new ToMaster.ReadBundle(
                            id, role, true, bundleOf(config).orElseThrow(), 0, false))));
            world.after(RETRY_INTERVAL, () -> requestBundle(id));
        }
    }

    private void receiveBundle(ContainerConfig config, InputData response) {
        if (!bundleOf(config).orElseThrow().equals(response.data().toUtf8())) {
            throw world.broken("Task '%s' received the bundle '%s'."
                    .formatted(config.task().taskId().value(), response.data().toUtf8()));
        }
        world.reach("bundle served");
        proceed(new Transfer(config, 0, ""));
    }

    private void proceed(Transfer transfer) {
        if (transfer.position() == transfer.inputs().size()) {
            start.accept(transfer.config());
            return;
        }
        var input = transfer.inputs().get(transfer.position());
        if (input.agentId().equals(transfer.config().task().agentId())) {
            finish(transfer, host.hasOutputs(input.taskId()));
        } else {
            waiting.put(++requestIds, transfer);
            request(requestIds);
        }
    }

    private void request(long id) {
        var transfer = waiting.get(id);
        if (transfer != null) {
            var task = new TaskKey(
                    transfer.config().frameworkId(), transfer.config().task().taskId());
            link.ifPresent(open -> open.sendToMaster(new ToMaster.ReadInput(
                    id, task, transfer.position(), transfer.received().length(), false)));
            world.after(RETRY_INTERVAL, () -> request(id));
        }
    }

    private void finish(Transfer transfer, boolean found) {
        var input = transfer.inputs().get(transfer.position());
        if (found || !input.required()) {
            proceed(new Transfer(transfer.config(), transfer.position() + 1, ""));
        } else {
            host.tell(new ContainerEvent.Failed(transfer.config().containerId(), input.lostMessage()));
        }
    }

    void received(SimLink from, ToAgent message) {
        if (message instanceof ToAgent.Registered) {
            link = Optional.of(from);
        } else if (message instanceof ToAgent.ReadFile read) {
            from.sendToMaster(serve(read));
        } else if (message instanceof InputData response && response.availability() != Availability.RETRY) {
            Optional.ofNullable(waiting.remove(response.requestId())).ifPresent(transfer -> append(transfer, response));
            Optional.ofNullable(waitingForBundle.remove(response.requestId()))
                    .ifPresent(config -> receiveBundle(config, response));
        }
    }

    private void append(Transfer transfer, InputData response) {
        var expected = transfer.inputs().get(transfer.position()).taskId().value();
        if (response.availability() == Availability.LOST) {
            world.reach("remote input lost");
            finish(transfer, false);
        } else if (response.data().length() > 0) {
            proceed(new Transfer(
                    transfer.config(),
                    transfer.position(),
                    transfer.received() + response.data().toUtf8()));
        } else if (transfer.received().equals(expected)) {
            world.reach("input relayed");
            finish(transfer, true);
        } else {
            throw world.broken("The outputs of task '%s' arrived as '%s'.".formatted(expected, transfer.received()));
        }
    }

    private ToMaster.FileContent serve(ToAgent.ReadFile read) {
        boolean busy = world.chance(0.1);
        if (busy || !host.hasOutputs(read.taskId())) {
            return new ToMaster.FileContent(
                    read.requestId(), 0, 0, Blob.EMPTY, busy ? ToMaster.FileContent.BUSY : "No such file.");
        }
        var archive = read.taskId().value();
        int offset = Math.toIntExact(read.offset());
        var part = archive.substring(offset, Math.min(archive.length(), offset + read.length()));
        return new ToMaster.FileContent(read.requestId(), offset, archive.length(), Blob.utf8(part), "");
    }

    /** Returns whether the container was still waiting; it then never starts. */
    boolean cancel(ContainerId id) {
        return waitingForBundle.values().removeIf(config -> config.containerId().equals(id))
                || waiting.values()
                        .removeIf(transfer -> transfer.config().containerId().equals(id));
    }

    void disconnected() {
        link = Optional.empty();
    }

    void stop() {
        disconnected();
        waiting.clear();
        waitingForBundle.clear();
    }
}
