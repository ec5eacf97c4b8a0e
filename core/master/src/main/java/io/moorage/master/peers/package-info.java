/** The other masters of the cluster: their addresses, the leader, and authenticated connections. */
@NullMarked
package io.moorage.master.peers;

import org.jspecify.annotations.NullMarked;
