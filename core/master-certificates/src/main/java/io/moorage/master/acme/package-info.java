/** The client of an ACME service (RFC 8555). The package {@code certificates} decides what to order, and stores it. */
@NullMarked
package io.moorage.master.acme;

import org.jspecify.annotations.NullMarked;
