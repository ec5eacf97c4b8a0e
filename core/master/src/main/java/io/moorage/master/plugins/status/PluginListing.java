package io.moorage.master.plugins.status;

import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.SchedulerDescription;
import java.util.List;
import java.util.Optional;

/** What a loaded plugin declares, its framework's ID once it has subscribed, and its metrics. */
public record PluginListing(
        PluginId id, SchedulerDescription description, Optional<FrameworkId> frameworkId, List<Metric> metrics) {}
