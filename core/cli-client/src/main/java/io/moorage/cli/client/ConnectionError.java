package io.moorage.cli.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/**
 * Explains why a connection to a master failed.
 *
 * @param from the flag, variable or file that named the address
 * @param tlsAssumed whether TLS was chosen because the request has a token and the address has no scheme
 */
record ConnectionError(MasterAddress address, String from, boolean tlsAssumed) {
    FailedException of(IOException cause) {
        String why = switch (cause) {
            case ConnectException refused -> "Nothing is listening on %s (from %s).".formatted(address, from);
            case UnknownHostException unknown -> "Unknown host '%s' (from %s).".formatted(address.host(), from);
            case SocketTimeoutException slow ->
                "%s (from %s) did not respond within the time limit.".formatted(address, from);
            case SSLException untrusted ->
                "Cannot establish a trusted connection to %s (from %s): %s. Run 'moor cluster authority' on that host and save the certificate in ~/.moor/authorities."
                        .formatted(address, from, untrusted.getMessage());
            default ->
                "The connection to %s (from %s) failed: %s.%s"
                        .formatted(
                                address,
                                from,
                                cause.getMessage(),
                                address.secure()
                                        ? ""
                                        : " If the master uses a cluster secret, connect to https://%s."
                                                .formatted(address.authority()));
        };
        if (tlsAssumed && !(cause instanceof ConnectException || cause instanceof UnknownHostException)) {
            why +=
                    " The token was not sent in clear text. If the master has no TLS and you trust the network, use http://%s."
                            .formatted(address.authority());
        }
        return new FailedException(
                ExitCode.UNREACHABLE,
                "Cannot reach a master.",
                why,
                cause instanceof SocketTimeoutException
                        ? "Check that host, or specify another with --master HOST:PORT or MOOR_MASTER. If you requested a change, check whether it took effect."
                        : "Start one with 'moor up', or specify another with --master HOST:PORT or MOOR_MASTER.",
                cause);
    }
}
