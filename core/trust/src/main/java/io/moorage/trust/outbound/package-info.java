/** The addresses that a server may reach on behalf of a tenant. */
@NullMarked
package io.moorage.trust.outbound;

import org.jspecify.annotations.NullMarked;
