/** Changes the launch policy, ACLs and credentials while the masters run. */
@NullMarked
package io.moorage.master.rules;

import org.jspecify.annotations.NullMarked;
