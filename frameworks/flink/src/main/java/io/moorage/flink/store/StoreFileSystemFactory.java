package io.moorage.flink.store;

import io.moorage.flink.client.Task;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.FileSystemFactory;
import org.apache.flink.util.concurrent.ExecutorThreadFactory;
import org.slf4j.LoggerFactory;

/** Provides the scheme {@code moorage:} to Flink. */
public final class StoreFileSystemFactory implements FileSystemFactory {
    @Override
    public String getScheme() {
        return StoreFileSystem.ROOT.getScheme();
    }

    /** This is the library's first code in a starting JobManager. TLS and Jackson load here while Flink starts its RPC service. */
    @Override
    public void configure(Configuration config) {
        if ("jobmanager".equals(System.getenv("COMPONENT"))) {
            new ExecutorThreadFactory("warm-up")
                    .newThread(StoreFileSystemFactory::warmUp)
                    .start();
        }
    }

    private static void warmUp() {
        try {
            Task.current().read("", false, Duration.ZERO);
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(StoreFileSystemFactory.class).debug("Cannot reach the masters yet.", e);
        }
    }

    @Override
    public FileSystem create(URI uri) throws IOException {
        if (uri.getAuthority() != null) {
            throw new IOException(
                    "Cannot use '%s': it has a host. Write three slashes, as in moorage:///savepoints.".formatted(uri));
        }
        var task = Task.current();
        var view = task.read("", false, StoreDirectory.PATIENCE);
        return new StoreFileSystem(new StoreDirectory(task.masters(), view.directory(), view.role()));
    }
}
