package io.moorage.master;

import io.moorage.zookeeper.ZooKeeperAddress;
import java.time.Duration;

/** Where the leader is published, and how long its node outlives a lost connection. */
public record ZooKeeperConfig(ZooKeeperAddress address, Duration sessionTimeout) {}
