package io.moorage.agent.runtime.model;

import io.moorage.agent.runtime.cache.AgentCache;
import io.moorage.content.model.ModelException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongSupplier;

/**
 * The models of an agent, each in the directory of its cache ID. Only the agent can enter their parent, so a task reaches a model
 * only through its mount. Blocks; thread-safe.
 */
public final class ModelCache extends AgentCache<TaskModels.Attempt> {
    private final Path directory;
    private final Spare spare;
    private final Set<String> complete = new ConcurrentSkipListSet<>();

    /** @param spareBytes the free space beyond the agent's reserve */
    ModelCache(Path directory, LongSupplier spareBytes) {
        super(directory);
        this.directory = directory;
        spare = new Spare(spareBytes, () -> Long.MAX_VALUE);
        names().filter(id -> of(id).isComplete()).forEach(complete::add);
    }

    ModelDirectory of(String id) {
        return new ModelDirectory(path(id));
    }

    /** Returns the sorted IDs of the complete models. Does not block. */
    public List<String> ids() {
        return List.copyOf(complete);
    }

    /** Returns whether a model is ready. The caller must have pinned it. */
    synchronized boolean use(String id) throws IOException {
        boolean ready = of(id).use();
        if (ready) {
            complete.add(id);
        } else {
            complete.remove(id);
        }
        return ready;
    }

    ModelDirectory open(String id) throws IOException {
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        of(id).open();
        return of(id);
    }

    /** Sets space aside for a download, or throws if the disk lacks it. */
    void requireSpace(String id, LongSupplier remainingBytes) throws IOException {
        var lacking = reserve(id, remainingBytes, spare);
        if (lacking.isPresent()) {
            throw new ModelException(
                    "the agent's disk lacks %s for it. Free some space, or select fewer files with 'files'"
                            .formatted(DownloadProgress.size(lacking.get())));
        }
    }

    @Override
    protected List<Entry> entries() {
        return names().map(id -> new Entry(id, of(id).bytes(), of(id).lastUseMillis()))
                .toList();
    }

    @Override
    protected void forget(String id) {
        complete.remove(id);
    }
}
