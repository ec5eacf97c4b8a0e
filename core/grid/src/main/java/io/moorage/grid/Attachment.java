package io.moorage.grid;

import java.util.List;

/** A page that is stored with the state's pages but is opaque to the grid. It is not rewritten while it stays equal. */
public interface Attachment {
    /** Unique among the attachments of one state. */
    String name();

    byte[] encode();

    /** Supplies attachments on the grid's thread. */
    @FunctionalInterface
    interface Source {
        Source NONE = state -> List.of();

        List<? extends Attachment> of(Copy state);
    }
}
