package io.moorage.master.plugins;

import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.SchedulerDescription;
import java.util.Optional;

/** What a loaded plugin declares, and its framework's ID once it has subscribed. */
public record PluginListing(PluginId id, SchedulerDescription description, Optional<FrameworkId> frameworkId) {}
