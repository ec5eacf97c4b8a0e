/**
 * The libmesos scheduler driver, implemented on the v1 HTTP API.
 *
 * <p>Frameworks bring their own Mesos jar, in which protobuf may be relocated. This code must therefore never name a
 * protobuf runtime class, even implicitly through a return type or a reference to an inherited method.
 */
@NullMarked
package io.moorage.driver;

import org.jspecify.annotations.NullMarked;
