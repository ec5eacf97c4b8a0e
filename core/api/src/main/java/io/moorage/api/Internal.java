package io.moorage.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a top-level type that only Moorage and its bundled frameworks use, and that may change freely. {@code split-api.sh} moves
 * it out of the published jars, sources and Javadoc, so plugins cannot compile against it. The host and the test kit provide it at
 * run time.
 *
 * <p>A method of a published type needs this mark, and Javadoc's {@code hidden} tag, if its signature has an internal type.
 */
@Internal
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Internal {}
