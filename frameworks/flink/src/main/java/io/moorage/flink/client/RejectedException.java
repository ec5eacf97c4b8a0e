package io.moorage.flink.client;

import java.io.IOException;

/** A master's response that another attempt would only repeat. */
public final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int status;

    RejectedException(int status, String message) {
        super(message);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
