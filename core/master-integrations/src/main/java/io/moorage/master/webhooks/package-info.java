/** Signed webhooks of git servers, which start a workload's action {@code sync}. */
@NullMarked
package io.moorage.master.webhooks;

import org.jspecify.annotations.NullMarked;
