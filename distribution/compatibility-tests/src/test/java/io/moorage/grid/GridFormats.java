package io.moorage.grid;

import io.moorage.compatibility.Format;
import io.moorage.engine.state.StatePage;
import java.util.List;

/** The formats of the grid. */
public final class GridFormats {
    private GridFormats() {}

    public static List<Format<?>> all() {
        return List.of(
                Format.versioned("grid-manifest", Manifest.class, Manifest.CODEC),
                Format.versioned("grid-page", StatePage.class, Manifest.PAGES),
                Format.cbor("grid-changes", RingEntry.Changes.class),
                Format.cbor("grid-packed-offers", PackedOffers.class),
                Format.of(
                        "grid-ring-entry",
                        RingEntry.class,
                        Format.Encoding.FIXED,
                        RingEntry::encode,
                        RingEntry::decode));
    }
}
