package io.moorage.master.acme;

/** A failed step of a DNS challenge. The message continues "Cannot order a certificate: ", and has no final dot. */
public final class DnsException extends Exception {
    private static final long serialVersionUID = 1;

    DnsException(String message) {
        super(message);
    }

    DnsException(String message, Throwable cause) {
        super(message, cause);
    }
}
