package io.moorage.workload.spec;

import io.moorage.api.Experimental;
import io.moorage.api.NamedNetwork;
import java.util.List;

/**
 * The networks that a task joins.
 *
 * @param named empty unless the mode is {@link Mode#NAMED}
 */
@Experimental
public record NetworkSpec(Mode mode, List<NamedNetwork> named) {
    public static final NetworkSpec HOST = new NetworkSpec(Mode.HOST, List.of());
    public static final NetworkSpec BRIDGE = new NetworkSpec(Mode.BRIDGE, List.of());

    public NetworkSpec {
        named = List.copyOf(named);
    }

    public static NetworkSpec of(List<NamedNetwork> named) {
        return new NetworkSpec(Mode.NAMED, named);
    }

    /** The kind of network. */
    public enum Mode {
        HOST,
        BRIDGE,
        NAMED
    }
}
