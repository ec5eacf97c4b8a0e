package io.moorage.link;

/** Measures a record with the codec that transmits it, for code that does not depend on that codec. */
@FunctionalInterface
public interface EncodedSize {
    /** Returns the length of the record's encoding in bytes. */
    long of(Object record);
}
