package io.moorage.master.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import org.xbill.DNS.SimpleResolver;

/** The address of a DNS server, as a setting gives it. */
public record DnsAddress(String host, int port) {
    /** Reads {@code HOST}, {@code HOST:PORT} or {@code [IPV6]:PORT}. */
    public static Optional<DnsAddress> parse(String text) {
        try {
            var uri = new URI("dns://" + text);
            int port = uri.getPort() < 0 ? SimpleResolver.DEFAULT_PORT : uri.getPort();
            return Optional.ofNullable(uri.getHost())
                    .map(host -> new DnsAddress(host, port))
                    .filter(address -> port > 0
                            && port <= 65_535
                            && (text.equals(address.host) || text.equals(address.toString())));
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
