package io.moorage.api;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Service discovery metadata that a framework attaches to a task. It is shown wherever tasks are listed, and only
 * service discovery tools interpret it.
 *
 * @param visibility the scope in which the task should be discoverable
 * @param name the name under which clients look up the task
 */
@Experimental
public record DiscoveryInfo(
        Visibility visibility,
        Optional<String> name,
        Optional<String> environment,
        Optional<String> location,
        Optional<String> version,
        List<Port> ports,
        SortedMap<String, String> labels) {
    public DiscoveryInfo {
        ports = List.copyOf(ports);
        labels = SortedArrayMap.copyOf(labels);
    }

    /** The scope in which a task or port should be discoverable. */
    public enum Visibility {
        FRAMEWORK,
        CLUSTER,
        EXTERNAL
    }

    /**
     * A port on which the task listens.
     *
     * @param visibility the port's visibility, or empty to inherit the task's
     */
    public record Port(
            int number,
            Optional<String> name,
            Optional<String> protocol,
            Optional<Visibility> visibility,
            SortedMap<String, String> labels) {
        public Port {
            labels = SortedArrayMap.copyOf(labels);
        }
    }
}
