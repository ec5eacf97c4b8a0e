package io.moorage.api.mesh;

import io.moorage.api.Experimental;
import java.util.regex.Pattern;

/**
 * The IPv4 network of a mesh. Tasks use the addresses of its first quarter. Each member also has the corresponding address
 * in the other quarters, which selects a path to it: the direct one, or one of the relays.
 *
 * @param first the network's first address, as an unsigned number
 */
@Experimental
public record MeshRange(long first, int prefix) {
    public static final String DEFAULT = "10.213.0.0/16";
    public static final int RELAYS_MAX = 2;

    private static final Pattern IP =
            Pattern.compile("%1$s(\\.%1$s){3}".formatted("(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])"));

    /**
     * Returns the network that contains an address such as {@code 10.213.0.7/16}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static MeshRange parse(String text) {
        var parts = text.split("/", -1);
        if (parts.length != 2
                || !isIp(parts[0])
                || !parts[1].matches("1[6-9]|2[0-4]")
                || parts[0].matches("(0|127|22[4-9]|2[3-5][0-9])\\..*")) {
            throw new IllegalArgumentException(
                    "Expected an IPv4 network with a prefix from 16 to 24, such as %s.".formatted(DEFAULT));
        }
        int prefix = Integer.parseInt(parts[1]);
        return new MeshRange(number(parts[0]) & -(1L << (32 - prefix)), prefix);
    }

    public static boolean isIp(String text) {
        return IP.matcher(text).matches();
    }

    /** Returns how many members fit. */
    public int capacity() {
        return quarterSize() - 2;
    }

    /** Returns the address of a member, whose index is from 0 to below the capacity. */
    public String member(int index) {
        return text(first + 1 + index);
    }

    /** Returns whether the text is an address that a member may have. */
    public boolean isMember(String ip) {
        return isIp(ip) && number(ip) > first && number(ip) <= first + capacity();
    }

    public boolean contains(String ip) {
        return isIp(ip) && number(ip) >= first && number(ip) < first + 4L * quarterSize();
    }

    /** Returns the address that leads to a member through that relay, or directly for 0. */
    public String via(int relay, String member) {
        return text(number(member) + (relay + 1L) * quarterSize());
    }

    /** Returns the network of all addresses that lead through that relay. */
    public String allVia(int relay) {
        return via(relay, text(first)) + "/" + quarterPrefix();
    }

    public int quarterPrefix() {
        return prefix + 2;
    }

    @Override
    public String toString() {
        return text(first) + "/" + prefix;
    }

    /** Returns a valid IPv4 address as an unsigned number. */
    public static long number(String ip) {
        long number = 0;
        for (var part : ip.split("\\.", -1)) {
            number = (number << 8) | Integer.parseInt(part);
        }
        return number;
    }

    private int quarterSize() {
        return 1 << (32 - quarterPrefix());
    }

    private static String text(long number) {
        return (number >> 24) + "." + ((number >> 16) & 255) + "." + ((number >> 8) & 255) + "." + (number & 255);
    }
}
