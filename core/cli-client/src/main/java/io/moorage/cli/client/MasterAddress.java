package io.moorage.cli.client;

import io.moorage.zookeeper.ZooKeeperAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a master listens.
 *
 * @param secure whether it speaks https, as every master with a cluster secret does
 */
public record MasterAddress(String host, int port, boolean secure) {
    public static final int DEFAULT_PORT = 5050;
    private static final int PORT_MAX = 65_535;

    /** In clear text. */
    public MasterAddress(String host, int port) {
        this(host, port, false);
    }

    /** Reads {@code host}, {@code host:port}, {@code [v6]:port}, {@code http://host:port/} or {@code https://host:port/}. */
    public static MasterAddress parse(String text, String from) {
        String rest = text.strip();
        boolean secure = rest.startsWith("https://");
        if (secure || rest.startsWith("http://")) {
            rest = rest.substring(rest.indexOf("//") + 2);
        }
        int slash = rest.indexOf('/');
        rest = slash < 0 ? rest : rest.substring(0, slash);
        int colon = rest.lastIndexOf(':');
        if (colon < rest.lastIndexOf(']')) {
            colon = -1;
        }
        String host = colon < 0 ? rest : rest.substring(0, colon);
        if (host.isEmpty() || host.contains("://")) {
            throw malformed(text, from);
        }
        return new MasterAddress(host, colon < 0 ? DEFAULT_PORT : port(rest.substring(colon + 1), text, from), secure);
    }

    /** Several, separated by commas. */
    public static List<MasterAddress> parseAll(String text, String from) {
        rejectZooKeeper(text, from);
        var all = new ArrayList<MasterAddress>();
        for (String one : text.split(",", -1)) {
            all.add(parse(one, from));
        }
        return List.copyOf(all);
    }

    /** Runs before a list is split, because a part of a password would no longer be recognized as one. */
    static void rejectZooKeeper(String text, String from) {
        if (text.contains(ZooKeeperAddress.SCHEME)) {
            throw FailedException.usage(
                    "Invalid address in %s.".formatted(from),
                    "A zk:// address is valid only as the whole value of --master or --zk.",
                    "List the masters as HOST:PORT,HOST:PORT.");
        }
    }

    private static int port(String digits, String text, String from) {
        try {
            int port = Integer.parseInt(digits);
            if (port >= 0 && port <= PORT_MAX) {
                return port;
            }
        } catch (NumberFormatException notANumber) {
            // said below
        }
        throw malformed(text, from);
    }

    private static FailedException malformed(String text, String from) {
        return FailedException.usage(
                "Invalid address '%s' in %s.".formatted(text, from),
                "Expected HOST:PORT with a port from 0 to %d, prefixed with https:// if the master uses a cluster secret."
                        .formatted(PORT_MAX),
                "Example: 127.0.0.1:%d".formatted(DEFAULT_PORT));
    }

    /** Whether the text is a well-formed {@code HOST:PORT}. */
    static boolean isAuthority(String text) {
        return text.matches("([A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9a-fA-F:.]+]):[0-9]{1,5}")
                && Integer.parseInt(text.substring(text.lastIndexOf(':') + 1)) <= PORT_MAX;
    }

    MasterAddress withTls() {
        return new MasterAddress(host, port, true);
    }

    /** Whether connections to the address stay on this host. */
    public boolean isLocal() {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .allMatch(address -> address.isLoopbackAddress() || address.isAnyLocalAddress());
        } catch (UnknownHostException unknown) {
            return false;
        }
    }

    public String url() {
        return (secure ? "https://" : "http://") + authority();
    }

    /** {@code HOST:PORT}, whatever it speaks. */
    public String authority() {
        return host + ":" + port;
    }

    /** Written out like {@link #hashCode}, because linking a record's own methods takes every command 15 ms. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MasterAddress that
                && host.equals(that.host)
                && port == that.port
                && secure == that.secure;
    }

    @Override
    public int hashCode() {
        return host.hashCode() * 31 + port;
    }

    @Override
    public String toString() {
        return secure ? url() : authority();
    }
}
