package io.moorage.api.isolation;

import io.moorage.api.Stable;
import java.util.Optional;
import org.pf4j.ExtensionPoint;

/**
 * The life cycle that isolators and resource types share. One class may be both.
 *
 * <p>Methods run on threads reserved for the extension, concurrently for different containers. They may block. The agent
 * interrupts a call after 30 seconds and treats it as if it had thrown an exception.
 */
@Stable
public interface AgentExtension extends ExtensionPoint {
    /** Returns the constant name that operators see. */
    String name();

    /** Initializes the extension. Called once, first. An exception fails the plugin. */
    default void open(ExtensionContext context) {}

    /** Returns why the extension is unhealthy, for display only. Called every few seconds. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /** Releases threads and files when the agent stops or the plugin is replaced or removed. Containers keep running. */
    default void close() {}
}
