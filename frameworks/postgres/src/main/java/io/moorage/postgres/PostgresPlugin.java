package io.moorage.postgres;

import org.pf4j.Plugin;

/** The plugin class that PF4J requires. */
public final class PostgresPlugin extends Plugin {}
