/** The publication of the leader in ZooKeeper. */
@NullMarked
package io.moorage.master.zookeeper;

import org.jspecify.annotations.NullMarked;
