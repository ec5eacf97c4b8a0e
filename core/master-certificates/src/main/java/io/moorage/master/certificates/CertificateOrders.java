package io.moorage.master.certificates;

import io.moorage.api.Epoch;
import io.moorage.engine.change.SecretId;
import io.moorage.master.acme.AcmeChallenges;
import io.moorage.master.acme.AcmeClient;
import io.moorage.master.acme.AcmeConfig;
import io.moorage.master.acme.DnsChallenge;
import io.moorage.master.acme.TxtRecord;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the orders of the leader, and stores their results. Thread-safe. */
final class CertificateOrders implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateOrders.class);
    private static final int RUNNING_MAX = 4;

    private final String service;
    private final AcmeClient client;
    private final AcmeSecrets secrets;
    private final Optional<DnsChallenge> dns;
    private final PublishedRecords records;
    /** The zones change one step at a time, which scripts for lego rely on. A slow zone delays no HTTP challenge. */
    private final Semaphore zones = new Semaphore(1);

    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("acme-order").factory());
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Map<SecretId, String> storeErrors = new ConcurrentHashMap<>();

    private interface Order {
        AcmeClient.Outcome place(AcmeClient.AccountKey account) throws InterruptedException;
    }

    CertificateOrders(AcmeConfig config, AcmeChallenges challenges, AcmeSecrets secrets, PublishedRecords records) {
        service = config.directory().toString();
        client = new AcmeClient(config, challenges);
        dns = config.dns();
        this.secrets = secrets;
        this.records = records;
    }

    /** Starts as many of these orders as there is room for. */
    synchronized void start(Epoch epoch, List<AutomaticHost> due) {
        storeErrors.keySet().retainAll(due.stream().map(AutomaticHost::secret).collect(Collectors.toSet()));
        for (var host : due) {
            if (host.isWildcard()) {
                dns.ifPresent(challenge -> changeZones(() -> run(
                        epoch,
                        host,
                        account ->
                                client.orderWildcard(host.name(), challenge, records.of(epoch, challenge), account))));
            } else if (running.size() < RUNNING_MAX && running.add(host.name())) {
                threads.execute(() -> run(epoch, host, account -> client.order(host.name(), host.role(), account)));
            }
        }
        if (dns.isPresent() && zones.availablePermits() > 0) {
            records.leftover(Instant.now()).ifPresent(record -> changeZones(() -> remove(epoch, record)));
        }
    }

    private void changeZones(Runnable step) {
        if (zones.tryAcquire()) {
            threads.execute(() -> {
                try {
                    step.run();
                } finally {
                    zones.release();
                }
            });
        }
    }

    private void remove(Epoch epoch, TxtRecord record) {
        try {
            records.of(epoch, dns.orElseThrow()).remove(record);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns why the last attempt could not even be recorded. */
    Optional<String> storeError(SecretId id) {
        return Optional.ofNullable(storeErrors.get(id));
    }

    private void run(Epoch epoch, AutomaticHost host, Order order) {
        try {
            order(epoch, host, order);
            storeErrors.remove(host.secret());
        } catch (IOException | RuntimeException e) {
            if (storeErrors.put(host.secret(), String.valueOf(e.getMessage())) == null) {
                LOG.warn("Cannot order a certificate for '{}'. {}", host.name(), e.getMessage());
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            running.remove(host.name());
        }
    }

    private void order(Epoch epoch, AutomaticHost host, Order order) throws IOException, InterruptedException {
        var before = secrets.read(host.secret());
        var now = Instant.now();
        if (now.isBefore(before.state().nextOrderAt(service, now))) {
            return; // An order has finished since the plan was made.
        }
        // Stored first, so that a master that cannot commit orders nothing.
        var state = before.state().started(service, now);
        secrets.write(epoch, host.secret(), new StoredOrder(state, before.pem()).toJson());
        var failure = switch (order.place(secrets.account(epoch))) {
            case AcmeClient.Failed failed -> Optional.of(failed);
            case AcmeClient.Issued issued ->
                store(epoch, host, state, issued.pem()).map(AcmeClient.Failed::new);
        };
        if (failure.isPresent() && !threads.isShutdown()) {
            var failed = state.failed(failure.get(), Instant.now());
            LOG.warn("Cannot order a certificate for '{}': {}.", host.name(), failed.error());
            secrets.write(epoch, host.secret(), new StoredOrder(failed, before.pem()).toJson());
        }
    }

    /** Returns why the certificate was not stored. Traefik would use it for every name in it, so it must have only one. */
    private Optional<String> store(Epoch epoch, AutomaticHost host, OrderState state, String pem)
            throws InterruptedException {
        try {
            var chain = PemBundle.parse(pem).chain();
            if (!chain.names().equals(List.of(host.name()))) {
                return Optional.of("the certificate has other names than the order");
            }
            var now = Instant.now();
            var problem = chain.problem(host.name(), now);
            if (problem.isEmpty()) {
                secrets.write(epoch, host.secret(), new StoredOrder(state.issued(chain, now), pem).toJson());
                LOG.info("Stored a certificate for '{}' that expires at {}.", host.name(), chain.notAfter());
            }
            return problem.map(cause -> cause + ". Check the master's clock");
        } catch (PemBundle.InvalidException | IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
