package io.moorage.api.settings;

import io.moorage.api.Stable;
import java.util.List;

/**
 * An extension that takes settings. A scheduler factory, allocator, isolator or resource type implements this interface
 * in addition to its extension point. The extensions of one zip share one set of values.
 *
 * <p>Both methods are called once per instance, after its constructor and before any other method. When a setting
 * changes, the plugin is loaded again. An exception from either method rejects the plugin.
 */
@Stable
public interface Configurable {
    /** Returns the settings that this extension reads. Must not block. */
    List<Setting<?>> settings();

    /**
     * Receives the validated values. May read files, but must have no side effects: an instance may be created only to
     * check the settings, while the previous one is still in use.
     *
     * @throws IllegalArgumentException to reject the values; the operator sees the message
     */
    void configure(Settings settings);
}
