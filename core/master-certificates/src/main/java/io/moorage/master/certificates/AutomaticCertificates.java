package io.moorage.master.certificates;

import io.moorage.api.Epoch;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.notice.Subject;
import io.moorage.master.acme.AcmeChallenges;
import io.moorage.master.acme.AcmeConfig;
import io.moorage.master.identity.Caller;
import io.moorage.master.secrets.Secrets;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.AcmeApi;
import io.moorage.protocol.api.AcmeApi.AcmeCertificate;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a certificate for each wildcard, and for each other host name that names none, while this master leads. Without an
 * ACME service it orders nothing, but still provides the stored certificates until they expire. Thread-safe.
 */
public final class AutomaticCertificates implements Feature, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AutomaticCertificates.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final MasterContext master;
    private final NamedCertificates named;
    private final AcmeSecrets secrets;
    private final PublishedRecords records;
    private final Supplier<Optional<AcmeConfig>> config;
    private final AcmeChallenges challenges = new AcmeChallenges(System::nanoTime);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("acme").factory());
    private volatile Optional<Listed> listed = Optional.empty();
    private volatile Optional<CertificateOrders> orders = Optional.empty();
    private volatile Optional<AcmeConfig> ordersConfig = Optional.empty();
    private volatile OrderPlan plan = OrderPlan.NONE;

    private record Listed(List<AutomaticHost> hosts, long atNanos) {}

    /** A certificate that needs attention, with the first workload that uses it, or the cluster. */
    public record Trouble(Subject subject, AcmeCertificate certificate) {}

    public AutomaticCertificates(
            MasterContext master, NamedCertificates named, Secrets stored, Supplier<Optional<AcmeConfig>> config) {
        this.master = master;
        this.named = named;
        this.config = config;
        secrets = new AcmeSecrets(master.loop(), stored);
        records = new PublishedRecords(secrets);
    }

    public AutomaticCertificates start() {
        var unused = timer.scheduleWithFixedDelay(
                this::tick, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(
                AcmeApi.GET_ACME,
                call -> master.vertx()
                        .executeBlocking(() -> status(call.caller()), false)
                        .onSuccess(call::respond)
                        .onFailure(error -> CertificateRoutes.fail(call, error)));
        routes.handle(AcmeApi.LIST_ACME_CHALLENGES, call -> {
            var caller = call.caller();
            boolean seesRoutes = seesRoutes(caller);
            call.query("ingress")
                    .filter(id -> seesRoutes)
                    .ifPresent(id -> challenges.report(id, call.query("applied").orElse("")));
            call.respond(challenges.list(active(), role -> seesRoutes && caller.within(role)));
        });
    }

    /** Returns the certificates of the caller's routes that are failing or expiring. Blocks. */
    public List<Trouble> troubles(Caller caller) {
        List<AutomaticHost> hosts;
        try {
            hosts = hosts();
        } catch (IOException e) {
            hosts = listed.map(Listed::hosts).orElse(List.of()); // A problem does not end because a plugin is slow.
        }
        return certificatesOf(caller, hosts).entrySet().stream()
                .map(one -> new Trouble(one.getValue(), report(one.getKey(), caller)))
                .filter(one ->
                        Set.of("failing", "expiring").contains(one.certificate().state()))
                .toList();
    }

    /** Returns the host names on which the caller has a route. Blocks. */
    List<AutomaticHost> hostsOf(Caller caller) throws IOException {
        return visible(hosts(), caller);
    }

    /** Returns the host name itself, or the wildcard whose certificate ingresses get for it. */
    AutomaticHost served(AutomaticHost host) {
        return wildcards().served(host);
    }

    Optional<CertificateChain> validChain(AutomaticHost host) {
        return readable(host.secret())
                .flatMap(OrderState::held)
                .map(OrderState.Held::chain)
                .filter(chain -> chain.problem(host.name(), Instant.now()).isEmpty());
    }

    PemBundle bundle(AutomaticHost host) throws PemBundle.InvalidException, IOException {
        if (validChain(host).isEmpty()) {
            throw new PemBundle.InvalidException("it has no valid certificate yet");
        }
        return PemBundle.parse(secrets.read(host.secret()).pem());
    }

    AcmeCertificate describe(AutomaticHost host, Caller caller) {
        return report(reported(host), caller);
    }

    /** A wildcard is listed once, however many routes it covers. Operators see it without a route too. */
    private Map<AutomaticHost, Subject> certificatesOf(Caller caller, List<AutomaticHost> hosts) {
        var found = new LinkedHashMap<AutomaticHost, Subject>();
        if (isOperator(caller)) {
            wildcards().all().forEach(wildcard -> found.put(wildcard, Subject.CLUSTER));
        }
        for (var host : visible(hosts, caller)) {
            host.claims().stream()
                    .filter(claim -> caller.within(claim.role()))
                    .findFirst()
                    .ifPresent(claim -> found.putIfAbsent(
                            reported(host), new Subject(Subject.Type.WORKLOAD, claim.app(), claim.kind())));
        }
        return found;
    }

    private AutomaticHost reported(AutomaticHost host) {
        return service().isPresent() ? wildcards().ordered(host) : served(host);
    }

    private AcmeCertificate report(AutomaticHost host, Caller caller) {
        var id = host.secret();
        var report = new OrderReport(host.name(), service(), canValidate(host), plan.pausedUntil(), Instant.now());
        var obstacle = plan.excess().contains(id)
                ? Optional.of(
                        "The top-level role has %d automatic certificates, which is the limit. Remove routes, or set 'proxy.certificate'"
                                .formatted(OrderPlan.HOSTS_PER_ROLE_MAX))
                : orders.flatMap(running -> running.storeError(id));
        if (host.isWildcard() && !hasDns()) {
            obstacle = Optional.of("The leader has no usable 'acme-dns-command' or 'acme-dns-key'. Set one again");
        }
        try {
            // The output of the administrator's program may have the credentials of the zone.
            var state = secrets.state(id);
            boolean hidden = host.isWildcard() && !isOperator(caller);
            return report.of(hidden ? state.withError("an operator can see the cause") : state, obstacle);
        } catch (IOException e) {
            return report.of(OrderState.NONE, Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private AcmeApi.AcmeStatus status(Caller caller) throws IOException {
        return new AcmeApi.AcmeStatus(
                service().isPresent(),
                service().filter(any -> isOperator(caller)),
                challenges.ingresses(),
                certificatesOf(caller, hosts()).keySet().stream()
                        .map(host -> report(host, caller))
                        .toList());
    }

    private boolean hasDns() {
        return config.get().flatMap(AcmeConfig::dns).isPresent();
    }

    private boolean isOperator(Caller caller) {
        return master.authority().sight(caller).flags();
    }

    private boolean canValidate(AutomaticHost host) {
        return host.isWildcard() || challenges.ingresses() > 0;
    }

    private Wildcards wildcards() {
        return new Wildcards(
                config.get().map(AcmeConfig::wildcards).orElse(List.of()),
                host -> validChain(host).isPresent());
    }

    private Optional<String> service() {
        return config.get().map(one -> one.directory().toString());
    }

    private void followSettings() {
        var current = config.get();
        if (!current.equals(ordersConfig)) {
            orders.ifPresent(CertificateOrders::close);
            orders = current.map(one -> new CertificateOrders(one, challenges, secrets, records));
            ordersConfig = current;
            records.retryAll();
        }
    }

    private void tick() {
        try {
            followSettings();
            var published = master.loop().published();
            if (published.epoch().isPresent() && !published.state().decided().held()) {
                reconcile(published.epoch().get());
            }
        } catch (IOException e) {
            LOG.debug("Cannot list the host names of routes.", e); // The plugin's own problem reports this.
        } catch (RuntimeException e) {
            LOG.warn("Cannot check the automatic certificates.", e);
        }
    }

    /** Neither replaces nor deletes a secret that it cannot read. */
    private void reconcile(Epoch epoch) throws IOException {
        records.expire(epoch, hasDns(), Instant.now());
        var hosts = wildcards().wanted(hosts()).stream()
                .filter(host -> readable(host.secret()).isPresent())
                .toList();
        var stored = new HashMap<SecretId, OrderState>();
        secrets.ids().forEach(id -> readable(id).ifPresent(state -> stored.put(id, state)));
        var next = OrderPlan.of(hosts, stored, service().orElse(""), Instant.now());
        plan = next;
        next.unused().forEach(id -> secrets.remove(epoch, id));
        var due = next.due().stream().filter(this::canValidate).toList();
        orders.ifPresent(running -> running.start(epoch, due));
    }

    /** Every ingress polls every second, so they share one request to the service framework. */
    private List<AutomaticHost> hosts() throws IOException {
        var fresh = listed.filter(last -> System.nanoTime() - last.atNanos() < INTERVAL.toNanos());
        if (!active()) {
            return List.of();
        }
        if (fresh.isPresent()) {
            return fresh.get().hosts();
        }
        var hosts = named.automatic(master.authority().rules().current().launchPolicy()).stream()
                .filter(host ->
                        service().isPresent() || validChain(served(host)).isPresent())
                .toList();
        listed = Optional.of(new Listed(hosts, System.nanoTime()));
        return hosts;
    }

    private List<AutomaticHost> visible(List<AutomaticHost> hosts, Caller caller) {
        return seesRoutes(caller)
                ? hosts.stream()
                        .filter(host -> host.claims().stream().anyMatch(claim -> caller.within(claim.role())))
                        .toList()
                : List.of();
    }

    private boolean seesRoutes(Caller caller) {
        return named.isOpenTo(caller, master.authority());
    }

    private boolean active() {
        return service().isPresent() || !secrets.ids().isEmpty();
    }

    private Optional<OrderState> readable(SecretId id) {
        try {
            return Optional.of(secrets.state(id));
        } catch (IOException e) {
            return Optional.empty(); // 'describe' reports the cause.
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        orders.ifPresent(CertificateOrders::close);
    }
}
