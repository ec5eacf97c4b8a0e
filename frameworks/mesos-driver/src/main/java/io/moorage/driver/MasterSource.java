package io.moorage.driver;

import java.net.URI;
import java.util.List;
import java.util.function.Consumer;

/** The scheduler endpoints that a driver tries, which change if they come from ZooKeeper. */
interface MasterSource extends AutoCloseable {
    /** Returns the endpoints in the order in which to try them; none while no master is known. */
    List<URI> endpoints();

    /** Starts any lookup. The listener receives each endpoint that another leader has replaced, on any thread. */
    default void start(Consumer<URI> onReplaced) {}

    @Override
    default void close() {}
}
