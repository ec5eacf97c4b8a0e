package io.moorage.master;

import io.moorage.master.loop.LoopListener;
import io.moorage.master.server.Feature;
import java.io.IOException;
import java.util.List;

/**
 * A part of a master that the {@link Kernel} runs without. It creates its own objects, and owns its routes, threads and
 * files. The kernel calls the methods in the order in which they are declared here.
 */
public interface MasterModule extends LoopListener {
    /** Creates a module. Each one that the class path lists as a service becomes part of every master. */
    interface Factory {
        /** Returns the class by which {@link Kernel#module} finds the module. */
        Class<? extends MasterModule> type();

        /** Checks or completes the configuration before the kernel records it. Throws if the master must not start. */
        default MasterConfig configure(MasterConfig config, DataDirectory data) throws IOException {
            return config;
        }

        /** Starts no thread. The registry is not replayed yet. */
        MasterModule create(Kernel kernel);
    }

    /** Opens the module's files, starts its threads, and returns what it serves over HTTP. The plugins are loaded. */
    List<Feature> start() throws IOException;

    /** The HTTP server listens, and the loop is about to start. */
    default void listening() throws IOException {}

    /** The registry is replayed, and this master watches the others. */
    default void joined() {}

    /** The loop has stopped. Another master is asked to lead next. */
    default void stopped() {}

    /** Called before the modules that this one uses are closed, and also if {@link #start} has failed or never ran. */
    default void close() {}
}
