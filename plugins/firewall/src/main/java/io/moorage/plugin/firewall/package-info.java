/** Firewall rules that keep the ports of a task from other users. */
@NullMarked
package io.moorage.plugin.firewall;

import org.jspecify.annotations.NullMarked;
