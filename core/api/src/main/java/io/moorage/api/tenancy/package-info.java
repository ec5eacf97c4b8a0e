/** The caller of a plugin request, and the policy that limits the tasks of each role. */
@NullMarked
package io.moorage.api.tenancy;

import org.jspecify.annotations.NullMarked;
