package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.api.RuntimeStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Adds lasting disk pressure to the runtime states that the agent advertises. Operators then see it as a warning, and
 * schedulers avoid the agent while no task could start. Thread-safe.
 */
final class DiskWarning {
    private final Consumer<List<RuntimeStatus>> listener;
    private List<RuntimeStatus> runtimes = List.of();
    private String warning = "";
    private boolean exhausted;
    private boolean dockerExhausted;

    DiskWarning(Consumer<List<RuntimeStatus>> listener) {
        this.listener = listener;
    }

    synchronized void runtimesChanged(List<RuntimeStatus> states) {
        runtimes = states;
        listener.accept(runtimes.stream().map(this::withWarning).toList());
    }

    /** Takes the space that is left after the agent has freed what it can. */
    synchronized void diskChanged(DiskSpace space, Optional<String> oversizedVolume) {
        var next = describe(space);
        if (!next.isEmpty() && oversizedVolume.isPresent()) {
            next += " Volume '%s' exceeds its size.".formatted(oversizedVolume.get());
        }
        if (!next.equals(warning)) {
            warning = next;
            exhausted = space.exhausted();
            runtimesChanged(runtimes);
        }
    }

    /** Takes whether Docker has a disk of its own on which no container could start. */
    synchronized void dockerDiskChanged(boolean full) {
        if (full != dockerExhausted) {
            dockerExhausted = full;
            runtimesChanged(runtimes);
        }
    }

    synchronized void clear() {
        if (!warning.isEmpty()) {
            warning = "";
            runtimesChanged(runtimes);
        }
    }

    /** Has no figures, because each new text is sent to the master and stored. */
    private static String describe(DiskSpace space) {
        if (space.hasRoomFor(0)) {
            return "";
        }
        return "The agent's disk has %s free %s, and no old sandbox is left to delete. Delete other files or enlarge the disk."
                .formatted(space.exhausted() ? "no" : "few", space.missingInodes() > 0 ? "inodes" : "bytes");
    }

    private RuntimeStatus withWarning(RuntimeStatus runtime) {
        if (dockerExhausted && runtime.available() && runtime.name().equals(RuntimeStatus.DOCKER)) {
            return new RuntimeStatus(
                    runtime.name(), false, "Docker's disk is full. Delete files from it or enlarge it.");
        }
        return warning.isEmpty() || !runtime.available()
                ? runtime
                : runtime.with(!exhausted, (warning + " " + runtime.warning()).strip());
    }
}
