/** A simulated cluster for testing scheduler plugins, with a JUnit extension, fault injection and assertions. */
@NullMarked
package io.moorage.testkit.cluster;

import org.jspecify.annotations.NullMarked;
