package io.moorage.engines;

import org.pf4j.Plugin;

/** The plugin class that PF4J requires. */
public final class EnginesPlugin extends Plugin {}
