/** The node provider for Google Compute Engine. Start at {@link io.moorage.plugin.gce.GceProvider}. */
@NullMarked
package io.moorage.plugin.gce;

import org.jspecify.annotations.NullMarked;
