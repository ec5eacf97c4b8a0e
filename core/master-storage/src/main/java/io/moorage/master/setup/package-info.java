/** Gives a new master or ingress its credentials in exchange for a setup token. */
@NullMarked
package io.moorage.master.setup;

import org.jspecify.annotations.NullMarked;
