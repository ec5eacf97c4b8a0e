package io.moorage.cli.client;

import io.moorage.trust.Certificates;
import io.moorage.trust.HostCertificates;
import io.moorage.trust.MasterTransport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * The result of a TLS handshake and a request without credentials.
 *
 * @param cluster the fingerprint of the trusted CA that the server proved to be a master of
 * @param down whether no server responded at all
 * @param silent whether it did not even refuse the connection
 */
record TlsProbe(Optional<String> cluster, boolean down, boolean silent) {
    static final TlsProbe SKIPPED = new TlsProbe(Optional.empty(), true, true);

    private static final int CONNECT_MILLIS_MAX = 3_000;
    private static final int HANDSHAKE_MILLIS_MAX = 10_000;
    private static final int BODY_BYTES_MAX = 1024;

    static TlsProbe of(MasterAddress address, Authorities authorities) {
        // Otherwise the connection's constructor reads the runtime's CAs, which it does not use.
        HostCertificates.install();
        try {
            var connection = new MasterTransport(authorities::sockets, false)
                    .open("GET", address.url() + "/health", Optional.empty(), HANDSHAKE_MILLIS_MAX);
            connection.setConnectTimeout(CONNECT_MILLIS_MAX);
            var chain = MasterTransport.serverCertificates(connection);
            var authority = (X509Certificate) chain[chain.length - 1];
            release(connection);
            return new TlsProbe(Optional.of(Certificates.fingerprint(authority)), false, false);
        } catch (IOException e) {
            boolean silent = SilentMasters.isSilence(e);
            return new TlsProbe(Optional.empty(), silent || e instanceof ConnectException, silent);
        }
    }

    /** Completes the request, so that the connection can be reused. */
    private static void release(HttpURLConnection connection) {
        try (var body = connection.getInputStream()) {
            body.readNBytes(BODY_BYTES_MAX);
        } catch (IOException unhealthy) {
            connection.disconnect();
        }
    }
}
