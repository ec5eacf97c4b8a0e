package io.moorage.master.plugins.runtime;

/** An open HTTP response. Methods may be called from any thread and do not block. */
public interface ResponseStream {
    /** Appends bytes, which the caller must not change afterwards. */
    void write(byte[] data);

    /** Completes the response after the buffered bytes. */
    void end();

    /** Disconnects the client and discards the buffered bytes. */
    void abort();
}
