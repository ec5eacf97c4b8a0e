package io.moorage.engine.change;

import java.time.Instant;

/** The random key that encrypts secrets since a rotation. Only its ID is stored; each master has the key in a file. */
public record RotatedKey(String id, Instant rotatedAt) {}
