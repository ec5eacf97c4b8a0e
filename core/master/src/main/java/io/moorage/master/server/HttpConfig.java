package io.moorage.master.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where a master listens, and what it is called.
 *
 * @param host the address that HTTP listens on; loopback, unless the master has a cluster secret or {@code insecureListen}
 * @param port 0 means any free one
 * @param insecureListen allows other addresses without a secret, and makes every caller the owner
 * @param names what it may be called in a request, besides its address; if empty, anything once it listens beyond loopback
 * @param shown what tools and frameworks are told of it
 * @param https applies if the master has a cluster secret
 */
public record HttpConfig(
        String host, int port, boolean insecureListen, Set<String> names, Shown shown, HttpsConfig https) {
    /**
     * Names that Mesos' answers have.
     *
     * @param hostname of this master; its address where it says nothing
     * @param cluster as people call it; absent from answers where nothing is said
     */
    public record Shown(Optional<String> hostname, Optional<String> cluster) {
        public static final Shown NOTHING = new Shown(Optional.empty(), Optional.empty());
    }

    private static final Pattern NAME = Pattern.compile("[a-z0-9_-]+(\\.[a-z0-9_-]+)*");
    private static final int NAMES_MAX = 100;
    private static final int PORT_MAX = 65_535;

    public HttpConfig {
        names = names.stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
        if (host.isBlank()) {
            throw new IllegalArgumentException("The listen address must not be empty; the default is 127.0.0.1.");
        }
        if (port < 0 || port > PORT_MAX) {
            throw new IllegalArgumentException(
                    "Invalid HTTP port %d: must be between 0 (any free port) and %d.".formatted(port, PORT_MAX));
        }
        if (names.size() > NAMES_MAX) {
            throw new IllegalArgumentException(
                    "Too many hostnames for one master: %d (limit %d).".formatted(names.size(), NAMES_MAX));
        }
        for (var name : names) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "'%s' is not a valid hostname. Use a name such as 'moor.example.org', without a scheme or port."
                                .formatted(name));
            }
        }
    }

    public static HttpConfig on(String host, int port) {
        return new HttpConfig(host, port, false, Set.of(), Shown.NOTHING, HttpsConfig.DEFAULT);
    }

    public HttpConfig insecure() {
        return new HttpConfig(host, port, true, names, shown, https);
    }

    public HttpConfig called(Set<String> otherNames) {
        return new HttpConfig(host, port, insecureListen, otherNames, shown, https);
    }

    public HttpConfig shownAs(Shown other) {
        return new HttpConfig(host, port, insecureListen, names, other, https);
    }

    /** The same, called that in what is shown unless it was given another name. */
    public HttpConfig unlessNamed(String hostname) {
        return shownAs(new Shown(shown.hostname().or(() -> Optional.of(hostname)), shown.cluster()));
    }

    /** What others are told that this host is called. */
    public String hostname() {
        return shown.hostname().orElseGet(this::localHost);
    }

    /** Where processes of this host reach it, as it stands in a URL. */
    public String localHost() {
        var every = host.equals("0.0.0.0") || host.equals("::");
        return every ? "127.0.0.1" : host.contains(":") ? "[" + host + "]" : host;
    }

    /** Every name and address by which clients may know it, for its certificate. */
    public Set<String> reachedAs() throws IOException {
        var all = new TreeSet<>(names);
        all.addAll(Set.of("localhost", "127.0.0.1", "::1"));
        shown.hostname().map(name -> name.toLowerCase(Locale.ROOT)).ifPresent(all::add);
        var listens = InetAddress.getByName(host);
        if (listens.isAnyLocalAddress()) {
            for (var device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                device.inetAddresses()
                        .filter(address -> !address.isLinkLocalAddress())
                        .map(HttpConfig::text)
                        .forEach(all::add);
            }
            all.add(InetAddress.getLocalHost().getHostName().toLowerCase(Locale.ROOT));
        } else {
            all.add(host.toLowerCase(Locale.ROOT));
            all.add(text(listens));
        }
        return all.stream()
                .filter(name -> name.contains(":") || NAME.matcher(name).matches())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Without the interface that an address of IPv6 may name. */
    private static String text(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }

    /** Whether it listens beyond loopback. */
    public boolean reachableByOthers() throws UnknownHostException {
        return !InetAddress.getByName(host).isLoopbackAddress();
    }

    /** @throws IOException with a sentence if others could reach it, and nobody said that this is meant */
    public void refuseUnlessInsecure() throws IOException {
        if (reachableByOthers() && !insecureListen) {
            throw new IOException(
                    "Refusing to listen on '%s' without a cluster secret: anyone who can reach it could run arbitrary commands without authentication. Create a secret with 'moor cluster init' and pass it with --cluster-secret, or listen on 127.0.0.1. On a trusted network, override this check with --insecure-listen."
                            .formatted(host));
        }
    }
}
