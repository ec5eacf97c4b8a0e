package io.moorage.pools;

import org.pf4j.Plugin;

/** The plugin class that PF4J requires. */
public final class PoolsPlugin extends Plugin {}
