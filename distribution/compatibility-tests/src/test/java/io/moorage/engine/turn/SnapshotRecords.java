package io.moorage.engine.turn;

import io.moorage.engine.change.DurableChange;
import java.util.List;

/** Gives the compatibility tests the records of a registry snapshot. */
public final class SnapshotRecords {
    private SnapshotRecords() {}

    public static List<DurableChange> of(DecidedImage image) {
        return DecidedImage.changesOf(image.decided());
    }
}
