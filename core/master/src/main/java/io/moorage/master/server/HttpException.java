package io.moorage.master.server;

/** Ends a request with this status and message. For 400, an {@link IllegalArgumentException} does the same. */
public final class HttpException extends RuntimeException {
    private final int status;

    public HttpException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
