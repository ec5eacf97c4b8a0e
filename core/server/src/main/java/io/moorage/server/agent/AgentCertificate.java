package io.moorage.server.agent;

import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.codec.DiskFiles;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import io.moorage.trust.Readmission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What an agent shows to masters, and how it gets it.
 *
 * <pre>
 *   DATA/identity.pem    its key, its certificate and that of the authority; mode 0600
 *   DATA/masters         those it joined, one HOST:PORT a line
 *   DATA/readmission     the ID of the last token that readmitted it
 * </pre>
 */
public final class AgentCertificate {
    private final Path data;

    public AgentCertificate(Path data) {
        this.data = data;
    }

    private Path file() {
        return data.resolve("identity.pem");
    }

    /** Absent if it never joined a cluster that asks for one. */
    Optional<Path> present() {
        return Files.exists(file()) ? Optional.of(file()) : Optional.empty();
    }

    /** By a token from another host; one that joined that cluster before keeps what it has. Gives the masters. */
    public List<MasterAddress> join(Invocation invocation, String text, List<String> ownHosts)
            throws InterruptedException {
        var joining = new Joining(invocation, text);
        var token = joining.token();
        var known = read();
        if (known.isPresent()
                && !Certificates.fingerprint(known.get().authority()).equals(token.fingerprint())) {
            throw FailedException.refused(
                    "The agent in '%s' belongs to another cluster.".formatted(data),
                    "Its certificate was issued by a different CA than the one in the token.",
                    "Use a different --data directory. If only the cluster's secret was replaced, delete '%s'. %s"
                            .formatted(file(), Readmission.ADVICE));
        }
        if (token.agent().isPresent() && !Files.exists(data.resolve("journal"))) {
            throw FailedException.refused(
                    "Cannot readmit agent '%s'.".formatted(token.agent().get()),
                    "No agent has run in '%s'.".formatted(data),
                    "Pass the agent's data directory with --data, or use a token without --agent.");
        }
        var used = data.resolve("readmission");
        try {
            // A valid certificate may be one that the master rejects, but a repeated command needs no second one.
            boolean readmits = token.agent().isPresent()
                    && !(Files.exists(used) && Files.readString(used).equals(token.id()));
            var now = invocation.clock().instant();
            // A service that repeats its first command has a spent token, but the masters may renew its certificate.
            var kept = known.filter(held -> held.expires().isAfter(now)
                    || !token.expires().isAfter(now)
                    || held.peer().name().startsWith(token.id()));
            if (readmits || kept.isEmpty()) {
                joining.join(file(), source(ownHosts));
            }
            if (readmits) {
                DiskFiles.replace(used, token.id());
            }
            DiskFiles.replace(data.resolve("masters"), String.join("\n", token.masters()) + "\n");
        } catch (IOException broken) {
            throw unusable(broken);
        }
        return masters();
    }

    /** Returns the first of the agent's addresses that other hosts can reach; its certificate should cover that one. */
    private static Optional<InetAddress> source(List<String> hosts) {
        for (var host : hosts) {
            try {
                var address = InetAddress.getByName(host);
                if (!address.isLoopbackAddress() && !address.isAnyLocalAddress()) {
                    return Optional.of(address);
                }
            } catch (UnknownHostException reportedAtStart) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Those that it joined; empty if it never did. */
    public List<MasterAddress> masters() {
        var joined = data.resolve("masters");
        try {
            return Files.exists(joined)
                    ? MasterAddress.parseAll(String.join(",", Files.readAllLines(joined)), joined.toString())
                    : List.of();
        } catch (IOException broken) {
            throw unusable(broken);
        }
    }

    /** On a master's own host, where the secret is: the agent needs no token. */
    public Optional<Path> madeFrom(Path secret, Invocation invocation) {
        try {
            var authority = Authority.of(ClusterSecret.read(secret));
            Instant now = invocation.clock().instant();
            var previous = read();
            var known = previous.filter(held -> held.authority()
                    .getPublicKey()
                    .equals(authority.certificate().getPublicKey()));
            if (known.filter(held -> held.expires().isAfter(now)).isEmpty()) {
                var key = Identity.newKey();
                // The agent's ID is bound to the name, also after the cluster's secret was replaced.
                var peer = previous.map(Identity::peer)
                        .orElseGet(
                                () -> new Peer(PeerRole.AGENT, UUID.randomUUID().toString()));
                var certificate = authority.issue(key.getPublic(), peer, List.of(), now);
                new Identity(key.getPrivate(), certificate, authority.certificate()).write(file());
                new Authorities(invocation).remember(authority.certificate());
            }
            return Optional.of(file());
        } catch (IOException broken) {
            throw unusable(broken);
        }
    }

    private Optional<Identity> read() {
        try {
            return Optional.of(Identity.read(file()));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException broken) {
            throw unusable(broken);
        }
    }

    private FailedException unusable(IOException broken) {
        return FailedException.refused(
                "The agent in '%s' has no usable certificate.".formatted(data),
                String.valueOf(broken.getMessage()),
                "Fix the error above and retry.");
    }
}
