package io.moorage.repositories;

import org.pf4j.Plugin;

/** The plugin class that PF4J requires. */
public final class RepositoriesPlugin extends Plugin {}
