package io.moorage.master.certificates;

import io.moorage.api.Epoch;
import io.moorage.engine.change.SecretId;
import io.moorage.master.acme.AcmeChallenges;
import io.moorage.master.acme.AcmeClient;
import io.moorage.master.acme.AcmeConfig;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("acme-order").factory());
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Map<SecretId, String> storeErrors = new ConcurrentHashMap<>();

    CertificateOrders(AcmeConfig config, AcmeChallenges challenges, AcmeSecrets secrets) {
        service = config.directory().toString();
        client = new AcmeClient(config, challenges);
        this.secrets = secrets;
    }

    /** Starts as many of these orders as there is room for. */
    synchronized void start(Epoch epoch, List<AutomaticHost> due) {
        storeErrors.keySet().retainAll(due.stream().map(AutomaticHost::secret).collect(Collectors.toSet()));
        for (var host : due) {
            if (running.size() < RUNNING_MAX && running.add(host.name())) {
                threads.execute(() -> run(epoch, host));
            }
        }
    }

    /** Returns why the last attempt could not even be recorded. */
    Optional<String> storeError(SecretId id) {
        return Optional.ofNullable(storeErrors.get(id));
    }

    private void run(Epoch epoch, AutomaticHost host) {
        try {
            order(epoch, host);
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

    private void order(Epoch epoch, AutomaticHost host) throws IOException, InterruptedException {
        var before = secrets.read(host.secret());
        var now = Instant.now();
        if (now.isBefore(before.state().nextOrderAt(service, now))) {
            return; // An order has finished since the plan was made.
        }
        // Stored first, so that a master that cannot commit orders nothing.
        var state = before.state().started(service, now);
        secrets.write(epoch, host.secret(), new StoredOrder(state, before.pem()).toJson());
        var failure = switch (client.order(host.name(), host.role(), secrets.account(epoch))) {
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
