package io.moorage.api.resource;

import io.moorage.api.Experimental;
import io.moorage.api.Value;
import java.util.Map;
import java.util.Optional;
import org.pf4j.ExtensionPoint;

/**
 * An extension that defines a resource. It detects the amount on a host, validates requests and supplies environment
 * variables to tasks. Implementations must be stateless and may be called from any thread.
 *
 * @since 0.1
 */
@Experimental(since = "0.1")
public interface ResourceType extends ExtensionPoint {
    /** Returns the constant name used in offers and tasks, such as {@code cpus} or {@code fpgas}. */
    String name();

    /**
     * Returns the amount available on the host, or empty if there is none. Called once at agent startup, unless the
     * operator has configured the amount. May block for several seconds, for example to query a driver. An exception is
     * logged and treated as an empty result.
     */
    Optional<Value> detect(HostFacts host);

    /**
     * Returns the reason the request is invalid, or empty if it is valid. Called for every launch and must not block.
     * An exception rejects the launch.
     */
    Optional<String> validate(Value requested);

    /**
     * Returns the environment variables for a task with the given allocation. Called for every launch and must not
     * block. An exception fails the launch.
     */
    default Map<String, String> environment(Value allocated) {
        return Map.of();
    }
}
