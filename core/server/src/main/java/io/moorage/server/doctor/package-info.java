/** {@code moor doctor}: checks a cluster and this host. */
@NullMarked
package io.moorage.server.doctor;

import org.jspecify.annotations.NullMarked;
