package io.moorage.agent.daemon;

import io.moorage.agent.daemon.http.AgentHttp;
import io.moorage.agent.engine.ExecutorTimeouts;
import io.moorage.api.FaultDomain;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.endpoints.LocalOwner;
import io.moorage.endpoints.MesosDuration;
import io.moorage.zookeeper.ZooKeeperAddress;
import io.vertx.core.net.KeyCertOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What an operator says to an agent.
 *
 * @param dataDirectory holds the journal and {@code agent.pid}
 * @param workDirectory sandboxes lie below it
 * @param masters where masters listen, tried in turn; empty only with a lookup
 * @param http where the agent's own endpoints listen; port 0 takes a free one
 * @param insecureListen whether http may lie beyond loopback, with every caller as the owner
 * @param hostname what users see
 * @param ip where tasks' host ports are reached
 * @param resources all that the agent has
 * @param attributes sorted by name
 * @param environment given to every task
 * @param version of this software
 * @param masterSilence a link that says nothing for so long is closed
 * @param domain where it is, if that is said
 * @param identity the file with its certificate, which it shows to masters; absent if they speak in clear text
 * @param authenticate whether its masters also decide the local owner's requests to its own port
 * @param retention how long sandboxes are kept after their tasks
 * @param lookup where the leader is published, if the masters are not listed
 */
public record AgentSettings(
        Path dataDirectory,
        Path workDirectory,
        List<Address> masters,
        Address http,
        boolean insecureListen,
        String hostname,
        String ip,
        Resources resources,
        SortedMap<String, Value> attributes,
        SortedMap<String, String> environment,
        String version,
        Duration masterSilence,
        Optional<FaultDomain> domain,
        Optional<Path> identity,
        boolean authenticate,
        SandboxRetention retention,
        ExecutorTimeouts executors,
        Optional<Lookup> lookup) {
    /** Mesos' own: five pings of 15 s each. */
    public static final Duration MASTER_SILENCE_DEFAULT = Duration.ofSeconds(75);

    public static final int PORT_DEFAULT = 5051;

    public AgentSettings {
        dataDirectory = dataDirectory.toAbsolutePath().normalize();
        workDirectory = workDirectory.toAbsolutePath().normalize();
        masters = List.copyOf(masters);
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
        if (masters.isEmpty() && lookup.isEmpty()) {
            throw new IllegalArgumentException("At least one master is required. Specify --master HOST:PORT.");
        }
    }

    /** Settings with listed masters. */
    public AgentSettings(
            Path dataDirectory,
            Path workDirectory,
            List<Address> masters,
            Address http,
            boolean insecureListen,
            String hostname,
            String ip,
            Resources resources,
            SortedMap<String, Value> attributes,
            SortedMap<String, String> environment,
            String version,
            Duration masterSilence,
            Optional<FaultDomain> domain,
            Optional<Path> identity,
            boolean authenticate,
            SandboxRetention retention,
            ExecutorTimeouts executors) {
        this(
                dataDirectory,
                workDirectory,
                masters,
                http,
                insecureListen,
                hostname,
                ip,
                resources,
                attributes,
                environment,
                version,
                masterSilence,
                domain,
                identity,
                authenticate,
                retention,
                executors,
                Optional.empty());
    }

    /** A path in ZooKeeper. */
    public record Lookup(ZooKeeperAddress address, Duration sessionTimeout) {}

    /**
     * Where its endpoints listen.
     *
     * @throws IOException with a sentence if they may not
     */
    AgentHttp.Place httpPlace(Optional<AgentIdentity> known) throws IOException {
        boolean beyond = !InetAddress.getByName(http.host()).isLoopbackAddress();
        if (beyond && !insecureListen && identity.isEmpty()) {
            throw new IOException(
                    "Cannot listen on %s: the agent needs a certificate to use a non-loopback address. Join the cluster with a token ('moor agent join TOKEN'), or use --insecure-listen on a private network."
                            .formatted(http));
        }
        var keys = beyond && !insecureListen && known.isPresent()
                ? Optional.of(known.get().keysFor(http.host()))
                : Optional.<KeyCertOptions>empty();
        return new AgentHttp.Place(
                http.host(), http.port(), hostname, beyond, keys, LocalOwner.of(identity.isPresent(), insecureListen));
    }

    /** Those of Mesos' flags of which it has something, by their names. */
    SortedMap<String, String> mesosFlags(int port) {
        var flags = new TreeMap<String, String>();
        flags.put("hostname", hostname);
        flags.put("ip", ip);
        flags.put("port", String.valueOf(port));
        flags.put("master", masters.stream().map(Address::toString).collect(Collectors.joining(",")));
        lookup.ifPresent(found -> {
            flags.put("master", found.address().toString());
            flags.put("zk_session_timeout", MesosDuration.format(found.sessionTimeout()));
        });
        flags.put("resources", text(resources.flattened().byName()));
        flags.put("work_dir", workDirectory.toString());
        flags.put("recover", "reconnect");
        flags.put("authenticate_http_readonly", String.valueOf(authenticate));
        flags.put("authenticate_http_readwrite", String.valueOf(authenticate));
        flags.put("executor_registration_timeout", MesosDuration.format(executors.registration()));
        flags.put("executor_reregistration_timeout", MesosDuration.format(executors.reregistration()));
        flags.put("executor_shutdown_grace_period", MesosDuration.format(executors.shutdownGracePeriod()));
        flags.put("recovery_timeout", MesosDuration.format(executors.recovery()));
        flags.put("gc_delay", MesosDuration.format(retention.delay()));
        flags.put("gc_disk_headroom", String.valueOf(retention.diskHeadroom()));
        flags.put("disk_watch_interval", MesosDuration.format(retention.every()));
        flags.put(
                "enforce_container_disk_quota",
                String.valueOf(retention.limits().enforceQuota()));
        flags.put(
                "container_disk_watch_interval",
                MesosDuration.format(retention.limits().quotaInterval()));
        if (!attributes.isEmpty()) {
            flags.put("attributes", text(attributes));
        }
        return flags;
    }

    private static String text(SortedMap<String, Value> values) {
        return values.entrySet().stream()
                .map(value -> value.getKey() + ":" + value.getValue())
                .collect(Collectors.joining(";"));
    }

    /** A host and a port. */
    public record Address(String host, int port) {
        /**
         * Reads {@code HOST:PORT}.
         *
         * @throws IllegalArgumentException with a sentence if the text is something else
         */
        public static Address parse(String text) {
            int colon = text.lastIndexOf(':');
            var port = colon < 1 ? Optional.<Integer>empty() : port(text.substring(colon + 1));
            if (port.isEmpty()) {
                throw new IllegalArgumentException(
                        "Expected HOST:PORT, but found '%s'. Example: 10.0.0.1:5050.".formatted(text));
            }
            return new Address(text.substring(0, colon).replace("[", "").replace("]", ""), port.orElseThrow());
        }

        private static Optional<Integer> port(String text) {
            return text.matches("\\d{1,5}")
                    ? Optional.of(Integer.parseInt(text)).filter(port -> port <= 65535)
                    : Optional.empty();
        }

        @Override
        public String toString() {
            return "%s:%d".formatted(host, port);
        }
    }
}
