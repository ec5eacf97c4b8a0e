package io.moorage.api;

/** The ID of a plugin, as given in its descriptor, such as {@code service}, {@code cron} or {@code batch}. */
@Experimental
public record PluginId(String value) implements Id {
    public PluginId {
        Ids.check("PluginId", value);
    }
}
