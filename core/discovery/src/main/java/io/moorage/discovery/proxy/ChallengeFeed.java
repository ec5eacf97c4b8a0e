package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.MasterApi;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP challenges of the masters' ACME orders. Other tokens are left to the services. Thread-safe. */
public final class ChallengeFeed {
    public static final String PREFIX = "/.well-known/acme-challenge/";
    static final String PATH = "/moorage/v1/acme/challenges";

    private static final Logger LOG = LoggerFactory.getLogger(ChallengeFeed.class);

    private final String id = UUID.randomUUID().toString();
    private final MasterApi masters;
    private volatile Snapshot current = new Snapshot(false, "", List.of());

    public record Challenge(String host, String path, String response) {}

    /** One response of the masters. {@code automatic} is whether they may have a certificate for any host name. */
    public record Snapshot(boolean automatic, String version, List<Challenge> challenges) {}

    public ChallengeFeed(MasterApi masters) {
        this.masters = masters;
    }

    public Snapshot current() {
        return current;
    }

    public Optional<String> response(String host, String uri) {
        return uri.startsWith(PREFIX)
                ? current.challenges().stream()
                        .filter(one -> one.host().equals(host) && one.path().equals(uri))
                        .map(Challenge::response)
                        .findFirst()
                : Optional.empty();
    }

    /** Confirms the version whose challenges the ingress answers, and reads the current ones. Blocks. */
    public synchronized void poll(String applied) {
        try {
            var json = masters.send("GET", PATH + "?ingress=" + id + "&applied=" + applied);
            var challenges = json.path("challenges")
                    .valueStream()
                    // Both become part of a rule of Traefik.
                    .filter(one -> one.path("host").asText().matches("[a-z0-9.-]+")
                            && one.path("token").asText().matches("[\\w-]+"))
                    .map(one -> new Challenge(
                            one.path("host").asText(),
                            PREFIX + one.path("token").asText(),
                            one.path("response").asText()));
            current = new Snapshot(
                    json.path("automatic").asBoolean(), json.path("version").asText(), challenges.toList());
        } catch (IOException e) {
            // The poll of the routes reports an outage.
            LOG.debug("Cannot read the ACME challenges.", e);
        }
    }
}
