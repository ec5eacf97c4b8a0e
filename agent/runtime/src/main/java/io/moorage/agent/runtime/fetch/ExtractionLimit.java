package io.moorage.agent.runtime.fetch;

import io.moorage.api.Resources;
import java.util.function.LongSupplier;

/**
 * The space that the extraction of one archive, or one installation, may take: nearly all that is free, or the task's disk request if that is more. It
 * watches the disk, because an archive's headers show neither sparse files nor false sizes.
 */
public final class ExtractionLimit {
    private static final long MIB = 1 << 20;
    private static final long SPARED_BYTES_MAX = 1024 * MIB;

    private final LongSupplier freeBytes;
    private final long freeBefore;
    private final long limitBytes;

    public ExtractionLimit(LongSupplier freeBytes, Resources task) {
        this.freeBytes = freeBytes;
        freeBefore = freeBytes.getAsLong();
        double requested = task.minus(task.persistentVolumes()).flattened().units(Resources.DISK);
        limitBytes = Math.max(Math.round(requested * MIB), freeBefore - Math.min(freeBefore / 10, SPARED_BYTES_MAX));
    }

    public boolean exceeded() {
        return freeBefore - freeBytes.getAsLong() > limitBytes;
    }

    String problem() {
        return "the archive expands to more than %d MiB, and the agent had %d MiB free; use a smaller archive, or request its extracted size as 'disk'"
                .formatted(limitBytes / MIB, freeBefore / MIB);
    }
}
