package io.moorage.agent.runtime.docker;

import java.util.List;

/**
 * The kept directories of one task, as they are stored. They always have at most one writer, the holder.
 *
 * @param id the container that created this copy, and its only holder
 * @param slot equal for the copies that descend from each other
 * @param sequence larger for a later copy
 * @param untilMillis when a copy without a holder is deleted
 * @param checked whether a copy without a holder is known to have only directories with data that exists nowhere else
 */
record DataCopy(
        String id,
        Owner owner,
        Holder holder,
        String slot,
        long sequence,
        Stage stage,
        List<Directory> directories,
        long untilMillis,
        boolean checked) {

    enum Stage {
        /** Its holder has not started, and it may share volumes with its predecessor. */
        FILLING,
        HELD,
        /** Its holder has exited, and the next task gets it. */
        IDLE,
        /** Its holder has exited, and another copy of its slot has continued. */
        SUPERSEDED,
        /** Only its volumes remain to be removed. */
        DISCARDED
    }

    /** The tasks that may get each other's data. */
    record Owner(String framework, String role, String workload, String key) {}

    /**
     * @param name of its container in the engine
     * @param image the engine's ID
     */
    record Holder(String task, String version, String name, String image) {}

    /**
     * @param volume Docker's volume
     * @param source identifies the image or upload that its initial files came from
     * @param mountPoints the relative paths at which Docker may have created an empty file
     * @param shared the {@link DirectoryScan#changes} that another copy of the slot is known to have
     */
    record Directory(String path, String volume, String source, List<String> mountPoints, String shared) {
        Directory sharing(String changes) {
            return new Directory(path, volume, source, mountPoints, changes);
        }
    }

    boolean live() {
        return stage == Stage.FILLING || stage == Stage.HELD;
    }

    boolean left() {
        return stage == Stage.IDLE || stage == Stage.SUPERSEDED;
    }

    DataCopy in(Stage next) {
        return new DataCopy(id, owner, holder, slot, sequence, next, directories, untilMillis, false);
    }

    DataCopy ownedBy(Owner other) {
        return new DataCopy(id, other, holder, slot, sequence, stage, directories, untilMillis, checked);
    }

    DataCopy until(long millis) {
        return new DataCopy(id, owner, holder, slot, sequence, stage, directories, millis, checked);
    }

    DataCopy with(List<Directory> others, boolean nowChecked) {
        return new DataCopy(id, owner, holder, slot, sequence, stage, List.copyOf(others), untilMillis, nowChecked);
    }
}
