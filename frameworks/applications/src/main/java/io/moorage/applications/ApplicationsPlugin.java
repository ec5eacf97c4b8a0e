package io.moorage.applications;

import org.pf4j.Plugin;

/** The plugin class that PF4J requires. */
public final class ApplicationsPlugin extends Plugin {}
