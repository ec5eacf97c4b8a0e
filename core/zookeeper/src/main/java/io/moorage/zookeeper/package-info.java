/** The leading master's node in ZooKeeper. Only {@code ZooKeeperSession} uses Curator, so other classes load without it. */
@NullMarked
package io.moorage.zookeeper;

import org.jspecify.annotations.NullMarked;
