package io.moorage.engine.change;

import java.time.Instant;

/** The random key that encrypts secrets since a rotation. Only its ID is stored; each master has the key in a file. */
public record RotatedKey(String id, Instant rotatedAt) {
    /** The capability of masters that encrypt with a rotated key. */
    public static final String CAPABILITY = "key-rotation";
}
