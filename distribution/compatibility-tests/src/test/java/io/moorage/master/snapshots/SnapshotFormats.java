package io.moorage.master.snapshots;

import io.moorage.compatibility.Format;
import java.util.List;

/** The copy of a volume's record in the store, outside and inside its encryption. */
public final class SnapshotFormats {
    private SnapshotFormats() {}

    public static List<Format<?>> all() {
        return List.of(
                Format.cbor("volume-envelope", RecordCopies.Envelope.class),
                Format.cbor("volume-record", RecordCopies.Content.class));
    }
}
