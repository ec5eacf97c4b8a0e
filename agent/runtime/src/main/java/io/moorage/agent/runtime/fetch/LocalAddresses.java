package io.moorage.agent.runtime.fetch;

import io.moorage.api.tenancy.HostGrants;
import io.moorage.api.tenancy.UrlPattern;
import io.moorage.trust.outbound.AddressGuard;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/** Keeps a team's downloads from the loopback and link-local addresses that its grants do not name. Blocks. */
public record LocalAddresses(AddressGuard guard, List<UrlPattern> grants) {

    /** Has this superclass because the HTTP client's resolver may throw nothing else. */
    static final class NotGrantedException extends UnknownHostException {
        private static final long serialVersionUID = 1;

        NotGrantedException(FetchUrl url) {
            super(
                    "'%s' is a loopback or link-local address, which launch policy rule '%s' does not allow. Ask an operator to grant it"
                            .formatted(url.hostAndPort(), HostGrants.LOCAL_URLS));
        }
    }

    /** Returns the limits for a task with these grants, or empty if it may download from everywhere. */
    public static Optional<LocalAddresses> of(Optional<HostGrants> grants, AddressGuard.Resolver resolver) {
        return grants.filter(given -> !given.localUrls().contains("*"))
                .map(given -> new LocalAddresses(new AddressGuard(resolver), given.urlPatterns()));
    }

    /** Returns the addresses to connect to. Resolving the name again could give others. */
    InetAddress[] resolve(FetchUrl url) throws UnknownHostException {
        try {
            var allowed = guard.allowed(url.host(), matching(url));
            if (allowed.isEmpty()) {
                throw new NotGrantedException(url);
            }
            return allowed.toArray(InetAddress[]::new);
        } catch (UnknownHostException e) {
            throw e;
        } catch (IOException e) {
            throw (UnknownHostException) new UnknownHostException(e.getMessage()).initCause(e);
        }
    }

    /** Checks a URL to which a proxy will connect. */
    void check(FetchUrl url) throws IOException {
        if (!guard.allowsAll(url.host(), matching(url))) {
            throw new NotGrantedException(url);
        }
    }

    /** Checks a registry, given as {@code HOST[:PORT]}. Docker tries HTTPS and HTTP, so a grant of either counts. */
    public void checkRegistry(String registry) throws IOException {
        FetchUrl plain;
        try {
            plain = FetchUrl.parse("http://" + registry);
        } catch (IllegalArgumentException e) {
            throw new IOException("'%s' is not a valid registry".formatted(registry), e);
        }
        if (!guard.allowsAll(plain.host(), matching(plain))) {
            check(FetchUrl.parse("https://" + registry));
        }
    }

    private List<UrlPattern> matching(FetchUrl url) {
        var origin = "%s://host%s".formatted(url.scheme(), url.port() < 0 ? "" : ":" + url.port());
        var comparable = uri(origin + url.target().replaceFirst("\\?.*", "")).orElseGet(() -> URI.create(origin + "/"));
        return grants.stream()
                .filter(grant -> grant.allowsApartFromHost(comparable))
                .toList();
    }

    private static Optional<URI> uri(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }
}
