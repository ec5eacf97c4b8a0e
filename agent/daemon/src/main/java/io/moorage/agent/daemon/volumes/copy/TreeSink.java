package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Receives the changes of a tree, depth first. Each call refers to the entry that was begun last and has not ended. */
interface TreeSink {
    /** Creates an entry. A directory or a regular file may exist already, and then keeps its content up to the new size. */
    void begin(TreeEntry entry) throws IOException;

    /** Applies the entry's metadata. */
    void end() throws IOException;

    /** Deletes a child with everything below it. */
    void remove(String name) throws IOException;

    /** Writes at most {@link FileChunk#BYTES}. The buffer is valid only during the call. */
    void write(long offset, ByteBuffer data) throws IOException;

    /** Replaces at most {@link FileChunk#BYTES} with a hole. */
    void punch(long offset, int length) throws IOException;
}
