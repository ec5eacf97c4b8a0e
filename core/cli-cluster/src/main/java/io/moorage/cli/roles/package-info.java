/** Commands for quotas, weights, priorities and reservations. */
@NullMarked
package io.moorage.cli.roles;

import org.jspecify.annotations.NullMarked;
