/** The DNS names of services, on which the DNS server and the CLI must agree. */
@NullMarked
package io.moorage.protocol.dns;

import org.jspecify.annotations.NullMarked;
