package io.moorage.api;

import java.nio.charset.StandardCharsets;

/**
 * The state of one plugin on an agent. Texts are truncated to {@link #TEXT_LENGTH_MAX} characters.
 *
 * @param id the plugin ID, or the file name without {@code .zip} if the zip is unreadable
 * @param sha256 the hash of the zip; empty if it is unreadable
 * @param provides the plugin's extensions, for display
 * @param loaded false if the plugin failed, in which case the agent starts no tasks
 * @param reason why the plugin failed or is unhealthy; otherwise empty
 */
@Experimental
public record AgentPluginStatus(
        String id, String version, String sha256, String provides, boolean loaded, String reason) {
    public static final int TEXT_LENGTH_MAX = 1024;

    /** How {@link #provides} begins the entry of a {@code PortFilter}. */
    public static final String PORT_FILTER = "port filter";

    public AgentPluginStatus {
        id = truncate(id);
        version = truncate(version);
        sha256 = truncate(sha256);
        provides = truncate(provides);
        reason = truncate(reason);
    }

    /** Returns {@code RUNNING}, {@code UNHEALTHY} or {@code FAILED}. */
    public String state() {
        if (!loaded) {
            return "FAILED";
        }
        return reason.isEmpty() ? "RUNNING" : "UNHEALTHY";
    }

    private static String truncate(String text) {
        // Encoding replaces unpaired surrogates, which the agent link cannot transmit.
        var bytes = text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX)).getBytes(StandardCharsets.UTF_8);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
