/** {@code moor proxy} and the DNS server. */
@NullMarked
package io.moorage.server.discovery;

import org.jspecify.annotations.NullMarked;
