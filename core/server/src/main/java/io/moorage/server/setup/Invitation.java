package io.moorage.server.setup;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.server.setup.host.HostService;
import io.moorage.trust.Authority;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.JoinToken;
import io.moorage.trust.SetupToken;
import java.time.Duration;
import java.time.Instant;

/** A token with which one service joins a cluster. */
record Invitation(HostService service, String token, PinnedCluster cluster, Instant expires) {
    static final Duration LIFETIME = Duration.ofHours(1);

    static Invitation parse(String given) {
        var text = given.strip();
        var setup = SetupToken.parse(text);
        if (setup.isPresent()) {
            var token = setup.get();
            return new Invitation(
                    HostService.valueOf(token.kind().name()),
                    text,
                    PinnedCluster.of(token.masters(), token.fingerprint()),
                    token.expires());
        }
        try {
            var token = JoinToken.parse(text);
            return new Invitation(
                    HostService.agent, text, PinnedCluster.of(token.masters(), token.fingerprint()), token.expires());
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid value for --join.",
                    "The token is malformed or incomplete.",
                    "Copy a whole line that 'moor setup --invite SERVICE' prints on a master's host.");
        }
    }

    static Invitation create(HostService service, ClusterSecret secret, PinnedCluster cluster, Instant now) {
        var expires = now.plus(LIFETIME);
        var masters = cluster.masters().stream().map(MasterAddress::authority).toList();
        return parse(
                service == HostService.agent
                        ? JoinToken.of(Authority.of(secret), expires, JoinToken.USES_MAX, masters)
                                .text(secret)
                        : new SetupToken(
                                        SetupToken.Kind.valueOf(service.name()),
                                        JoinToken.newId(),
                                        expires,
                                        cluster.fingerprint(),
                                        masters)
                                .text(secret));
    }

    @Override
    public String toString() {
        return "Invitation[" + service + "]";
    }
}
