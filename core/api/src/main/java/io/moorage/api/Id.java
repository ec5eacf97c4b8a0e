package io.moorage.api;

/**
 * A typed identifier, used instead of a bare string across package boundaries. Every implementation is a record with a
 * single string component, and codecs serialize it as that string.
 */
@Stable
public interface Id {
    /** Returns the identifier as a non-empty string. */
    String value();
}
