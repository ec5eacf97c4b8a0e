package io.moorage.agent.runtime.fetch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** The file at one URI, as one user can read it. Methods block until they finish or are interrupted. */
interface FetchSource {
    /** Space in the cache. */
    interface Slot {
        /** Reserves the announced size, which is negative if unknown, or throws if the file cannot be cached. */
        OutputStream open(long bytes) throws IOException;
    }

    void fetchTo(SandboxWriter writer, Path target) throws IOException, InterruptedException;

    void fill(Slot slot) throws IOException, InterruptedException;
}
