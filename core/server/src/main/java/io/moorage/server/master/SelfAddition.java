package io.moorage.server.master;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.codec.DiskFiles;
import io.moorage.master.peers.Peers;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.MembershipApi;
import io.moorage.server.tokens.OwnerToken;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the cluster to add this master, as {@code moor masters add} does. It does so once for a data directory, so that a
 * master which the operator removes does not come back when its host reboots.
 */
record SelfAddition(Peers peers, List<String> masters, Path secret, Path data, Invocation invocation) {
    private static final Logger LOG = LoggerFactory.getLogger(SelfAddition.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** Returns false if this master has been a member before. */
    boolean start() {
        if (Files.exists(marker())) {
            return false;
        }
        Thread.ofPlatform().daemon().name("moorage-add-self").start(this::run);
        return true;
    }

    private Path marker() {
        return data.resolve("added");
    }

    private void run() {
        try {
            var cluster = PinnedCluster.of(
                    masters,
                    Certificates.fingerprint(
                            Authority.of(ClusterSecret.read(secret)).certificate()));
            var logged = Optional.<String>empty();
            while (!peers.isMember()) {
                var problem = request(cluster);
                if (!problem.equals(logged)) {
                    problem.ifPresent(reason -> LOG.warn("This master is not a member yet; retrying. {}", reason));
                    logged = problem;
                }
                Thread.sleep(RETRY_INTERVAL);
            }
            DiskFiles.replace(marker(), "");
        } catch (IOException | InterruptedException e) {
            LOG.error("Cannot add this master to the cluster. Run 'moor masters add {}'.", peers.self(), e);
        }
    }

    private Optional<String> request(PinnedCluster cluster) {
        try {
            var response = cluster.client(invocation)
                    .bearing(OwnerToken.of(secret, invocation))
                    .send(ApiRequest.of(MembershipApi.ADD_MASTER, peers.self().toString())
                            .with(new Empty()));
            return response.ok() ? Optional.empty() : Optional.of(response.reason());
        } catch (FailedException unreachable) {
            return Optional.of(unreachable.what() + " " + unreachable.why());
        }
    }
}
