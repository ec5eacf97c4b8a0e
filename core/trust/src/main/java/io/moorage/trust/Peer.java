package io.moorage.trust;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Who a certificate is for. Written into it as a name of its own kind: {@code moorage:agent:NAME} among the subject's alternative names
 * (RFC 5280, section 4.2.1.6).
 *
 * @param name unique among the agents; that of a master says nothing
 */
public record Peer(PeerRole role, String name) {
    private static final String SCHEME = "moorage:";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,100}");

    public Peer {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid certificate name: use at most 100 letters, digits, '.', '_' and '-'."
                            .formatted(name));
        }
    }

    /** As it stands in a certificate. */
    String uri() {
        return SCHEME + role.word() + ":" + name;
    }

    /** Empty if the name is something else, or of a role that this version does not know. */
    static Optional<Peer> parse(String uri) {
        var parts = uri.split(":", 3);
        return parts.length == 3
                        && uri.startsWith(SCHEME)
                        && NAME.matcher(parts[2]).matches()
                ? Arrays.stream(PeerRole.values())
                        .filter(role -> role.word().equals(parts[1]))
                        .map(role -> new Peer(role, parts[2]))
                        .findFirst()
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "%s '%s'".formatted(role.word(), name);
    }
}
