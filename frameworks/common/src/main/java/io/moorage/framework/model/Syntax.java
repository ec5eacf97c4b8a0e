package io.moorage.framework.model;

import io.moorage.workload.spec.TaskSpec;

/**
 * The syntax in which a definition was written. It decides how the definition is stored and shown, and which reader may edit it.
 * Only readers and writers ask for it: a difference in behavior is a field of the model.
 */
public enum Syntax {
    /** The format {@code moorage: 1}. */
    FORMAT,

    /** The syntax of Marathon, of Chronos or of the batch API. */
    IMPORTED;

    public static Syntax of(TaskSpec spec) {
        return spec.options().origin().isPresent() ? FORMAT : IMPORTED;
    }
}
