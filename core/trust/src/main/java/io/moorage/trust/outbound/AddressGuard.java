package io.moorage.trust.outbound;

import io.moorage.api.tenancy.UrlPattern;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves a host, and removes the addresses that a tenant must not reach through a master or an agent. Blocks. */
public final class AddressGuard {
    /** AWS has its IPv6 metadata service outside the link-local range. */
    private static final String AWS_METADATA_PREFIX = "fd00:ec2:";

    /** Names that other programs may take for an address, or for loopback, without asking DNS. */
    private static final Pattern LOCAL_NAME = Pattern.compile("(?i)(.*\\.)?(localhost|\\d+|0x\\p{XDigit}*)\\.?|.*:.*");

    private final Resolver resolver;
    private final Optional<Supplier<Stream<String>>> clusterHosts;

    /** Looks up a name. Blocks. */
    @FunctionalInterface
    public interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** Guards loopback, link-local and multicast addresses. */
    public AddressGuard(Resolver resolver) {
        this.resolver = resolver;
        clusterHosts = Optional.empty();
    }

    /** Also guards this host's other addresses, and the given names or addresses of all masters and agents. */
    public AddressGuard(Resolver resolver, Supplier<Stream<String>> clusterHosts) {
        this.resolver = resolver;
        this.clusterHosts = Optional.of(clusterHosts);
    }

    /** Returns the addresses of the URL's host that are external, or that one of the grants names. */
    public List<InetAddress> allowed(URI url, List<UrlPattern> grants) throws IOException {
        return allowed(
                url.getHost(),
                grants.stream().filter(grant -> grant.allowsApartFromHost(url)).toList());
    }

    /** Like {@link #allowed(URI, List)}, for grants whose scheme, port and path are known to match. */
    public List<InetAddress> allowed(String host, List<UrlPattern> grants) throws IOException {
        return allowed(resolver.resolve(host), grants);
    }

    private List<InetAddress> allowed(InetAddress[] addresses, List<UrlPattern> grants) throws IOException {
        var allowed = new ArrayList<InetAddress>();
        for (var answer : addresses) {
            // DNS can return an IPv4 address in IPv6 form, which this converts.
            var address = InetAddress.getByAddress(answer.getAddress());
            if (grants.stream().anyMatch(grant -> names(grant, address)) || !internal(address)) {
                allowed.add(answer);
            }
        }
        return allowed;
    }

    /**
     * Returns whether another program, such as a proxy, may be asked to connect to the host. It chooses any of the addresses,
     * and may know names that this host does not.
     */
    public boolean allowsAll(String host, List<UrlPattern> grants) throws IOException {
        try {
            var addresses = resolver.resolve(host);
            return allowed(addresses, grants).size() == addresses.length;
        } catch (UnknownHostException unknown) {
            return !LOCAL_NAME.matcher(host).matches();
        }
    }

    /** No other name counts, because the owner of a name decides where it points. */
    private boolean names(UrlPattern grant, InetAddress address) {
        return grant.host().equals("localhost")
                ? address.isLoopbackAddress()
                : grant.namesAddress() && hasAddress(grant.host(), address);
    }

    private boolean internal(InetAddress address) throws IOException {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isLinkLocalAddress()
                || address.isMulticastAddress()
                || address.getHostAddress().startsWith(AWS_METADATA_PREFIX)
                || (clusterHosts.isPresent()
                        && (NetworkInterface.getByInetAddress(address) != null
                                || clusterHosts.get().get().anyMatch(host -> hasAddress(host, address))));
    }

    private boolean hasAddress(String host, InetAddress address) {
        try {
            return List.of(resolver.resolve(host)).contains(address);
        } catch (UnknownHostException unknown) {
            return false;
        }
    }
}
