package io.moorage.discovery.traefik;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.moorage.discovery.catalog.Registration;
import io.moorage.discovery.proxy.ChallengeFeed;
import io.moorage.discovery.proxy.HostCertificates;
import io.moorage.discovery.proxy.QueueRelay;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs Traefik with the routes that its token may see. Traefik polls one address and acknowledges nothing, so this class
 * follows the masters in its place, and reports as a proxy which withdrawn instances Traefik may still use.
 */
public final class TraefikIngress implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TraefikIngress.class);
    private static final Duration POLL_PAUSE = Duration.ofMillis(100);
    private static final Duration CERTIFICATE_PAUSE = Duration.ofSeconds(1);
    private static final int ACME_REFRESH_POLLS = 60;
    /** The masters accept a description of 64 KiB. */
    private static final int PROBLEM_BYTES_MAX = 48_000;

    private final String key = "Bearer " + UUID.randomUUID();
    private final Poller poller = new Poller("ingress routes");
    private final Poller certificatePoller = new Poller("certificates");
    private final Poller challengePoller = new Poller("ACME challenges");
    private final Poller acmePoller = new Poller("states of ACME orders");
    private final Map<List<X509Certificate>, Boolean> trusted = new HashMap<>();
    private final AcmeHosts acme = new AcmeHosts();
    private final CompletableFuture<Boolean> serving = new CompletableFuture<>();
    private final IngressSettings settings;
    private final Registration registration;
    private final ObjectNode ports;
    private final Catalog catalog;
    private final HostCertificates secrets;
    private final ChallengeFeed challenges;
    private final Withdrawals withdrawals;
    private final QueueRelay relay;
    private final ConfigEndpoint endpoint;
    private final TraefikProcess traefik;
    private volatile RouteTable routes = RouteTable.NONE;
    private Map<String, HostCertificates.Loaded> loaded = Map.of();
    private SecretCertificates certificates = SecretCertificates.NONE;
    private Optional<DynamicConfig> config = Optional.empty();
    private boolean outdated;
    private long version;
    private long applied;
    private int acmePolls;
    private String publishedChallenges = "";
    private volatile String appliedChallenges = "";

    private TraefikIngress(IngressSettings settings, Supplier<MasterApi> clients, PrintStream log) throws IOException {
        this.settings = settings;
        var masters = clients.get();
        registration = new Registration(masters);
        ports = Registration.description(
                settings.publicHttpPort(),
                settings.publicHttpsPort(),
                settings.groups(),
                Set.copyOf(settings.servicePorts())::contains);
        catalog = Catalog.ofProxy(masters, "&view=ingress", settings.groups());

        secrets = new HostCertificates(clients.get());
        challenges = new ChallengeFeed(clients.get());
        withdrawals = new Withdrawals(settings.drain());
        registration.register();
        endpoint = new ConfigEndpoint(key, challenges);
        relay = new QueueRelay(settings.drain(), this::ownConnections);
        try {
            catalog.poll(registration.report(Set.of(), Set.of()));
            updateRoutes();
            pollChallenges();
            loadCertificates();
            publish(true);
            traefik = new TraefikProcess(
                    settings, endpoint.url(), key, log, (host, cause) -> acme.failed(host, cause, Instant.now()));
        } catch (IOException e) {
            endpoint.close();
            relay.close();
            registration.remove();
            throw e;
        }
    }

    /**
     * Returns once Traefik has been started with the current routes.
     *
     * @param clients creates a client each for routes, load, certificates and challenges, so that none delays another
     * @param log receives Traefik's output
     */
    public static TraefikIngress start(IngressSettings settings, Supplier<MasterApi> clients, PrintStream log)
            throws IOException {
        var ingress = new TraefikIngress(settings, clients, log);
        ingress.relay.start(ingress.registration, clients.get(), ingress.poller);
        ingress.poller.start(POLL_PAUSE, ingress::poll);
        ingress.certificatePoller.start(CERTIFICATE_PAUSE, ingress::pollSecrets);
        ingress.acmePoller.start(CERTIFICATE_PAUSE, ingress::pollAcme);
        ingress.challengePoller.start(CERTIFICATE_PAUSE, ingress::pollChallenges);
        return ingress;
    }

    /** Completes once Traefik serves the routes. */
    public CompletableFuture<Boolean> serving() {
        return serving;
    }

    /** Completes with a message if Traefik exits. */
    public CompletableFuture<String> ended() {
        return traefik.ended();
    }

    private void pollSecrets() throws IOException {
        secrets.update(routes.tlsHosts(false), challenges.current().automatic() ? routes.otherHosts() : Set.of());
    }

    private void pollChallenges() {
        challenges.poll(appliedChallenges);
    }

    /** A certificate that cannot be loaded must not keep the other routes from being served. */
    private void loadCertificates() {
        try {
            pollSecrets();
        } catch (IOException e) {
            LOG.debug("Cannot load the certificates; the next poll reports the cause.", e);
        }
    }

    private void pollAcme() throws IOException {
        if (serving.isDone()
                && settings.hasAcme()
                && (acmePolls++ % ACME_REFRESH_POLLS == 0 || !acme.problems().isEmpty())) {
            acme.certified(traefik.certifiedNames());
        }
    }

    private void poll() throws IOException {
        if (applied < version) {
            applied = Math.max(applied, traefik.version());
            if (applied > 0) {
                serving.complete(true);
            }
        }
        if (applied == version) {
            appliedChallenges = publishedChallenges;
        }
        boolean changed = false;
        try {
            var busy = new HashSet<>(withdrawals.busy(applied, new OpenConnections(traefik.pid()), System.nanoTime()));
            busy.addAll(relay.draining());
            outdated |= catalog.poll(registration.report(busy, relay.lingering()));
            if (outdated) {
                updateRoutes();
                changed = true;
                outdated = false;
            }
        } finally {
            publish(changed); // ACME orders are repeated without the masters too.
        }
        registration.renew(catalog, description());
        relay.awaitInstances(catalog);
    }

    private void updateRoutes() throws IOException {
        var services = catalog.services();
        routes = RelayedRoutes.of(RouteTable.of(services, settings), services, relay);
    }

    private Predicate<InetSocketAddress> ownConnections() {
        return new OpenConnections(traefik.pid())::owns;
    }

    private void publish(boolean routesChanged) throws IOException {
        var current = secrets.loaded();
        if (routesChanged || !current.equals(loaded)) {
            if (!current.equals(loaded)) {
                trusted.clear();
            }
            loaded = current;
            certificates = SecretCertificates.of(
                    loaded, routes, chain -> trusted.computeIfAbsent(chain, SecretCertificates::isTrusted));
            acme.want(routes.tlsHosts(true));
        }
        var open = challenges.current();
        var automatic = loaded.entrySet().stream()
                .filter(host -> host.getValue().automatic())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        var next = new DynamicConfig(
                routes,
                certificates.served(),
                acme.ordering(Instant.now()),
                settings.publicHttpsPort(),
                new DynamicConfig.Automatic(automatic, open.challenges(), endpoint.url(), settings.takesChallenges()));
        if (!config.equals(Optional.of(next))) {
            withdrawals.update(routes, ++version, System.nanoTime());
            endpoint.serve(next.write(version, key).toString());
        }
        config = Optional.of(next);
        publishedChallenges = open.version();
    }

    /** Each app's first problem comes before any app's second, so that one app cannot use up the room. */
    private ObjectNode description() {
        var json = ports.deepCopy()
                .put("automaticCertificates", challenges.current().automatic());
        var byApp = json.put("traefik", true).put("ownAcme", settings.hasAcme()).putObject("problems");
        var byHost = new TreeMap<>(acme.problems());
        byHost.putAll(certificates.problems());
        record Problem(String app, int rank, String text) {}
        var counts = new HashMap<String, Integer>();
        var problems = new ArrayList<Problem>();
        byHost.forEach((host, cause) -> Optional.ofNullable(routes.tls().get(host))
                .ifPresent(claim -> problems.add(new Problem(
                        claim.app(),
                        counts.merge(claim.app(), 1, Integer::sum),
                        "Traefik has no certificate for '%s'. %s".formatted(host, cause)))));
        problems.sort(Comparator.comparingInt(Problem::rank));
        int bytes = 0;
        for (var problem : problems) {
            bytes += problem.app().length() + problem.text().length() + ":[],".length();
            if (bytes <= PROBLEM_BYTES_MAX) {
                byApp.withArrayProperty(problem.app()).add(problem.text());
            }
        }
        return json;
    }

    /** Keeps following the masters while Traefik finishes its requests. */
    @Override
    public void close() throws IOException {
        acmePoller.close();
        try (endpoint;
                relay;
                poller;
                certificatePoller;
                challengePoller;
                traefik) {
            endpoint.stopHolding();
        } finally {
            registration.remove();
        }
    }
}
