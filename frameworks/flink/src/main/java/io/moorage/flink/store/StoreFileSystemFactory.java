package io.moorage.flink.store;

import io.moorage.flink.client.Task;
import java.io.IOException;
import java.net.URI;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.FileSystemFactory;

/** Provides the scheme {@code moorage:} to Flink. */
public final class StoreFileSystemFactory implements FileSystemFactory {
    @Override
    public String getScheme() {
        return StoreFileSystem.ROOT.getScheme();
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
