/** The quotas, weights and priorities of roles. */
@NullMarked
package io.moorage.master.roles;

import org.jspecify.annotations.NullMarked;
