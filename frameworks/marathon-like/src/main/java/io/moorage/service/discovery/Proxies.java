package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StateWriter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The registered proxies and their last reports. Registrations are stored, so that a new leader waits for them. */
final class Proxies {
    static final String KEY = "proxy:";
    static final int PER_TENANT_MAX = 500;
    private static final Duration SILENCE_MAX = Duration.ofSeconds(30);
    private static final Logger LOG = System.getLogger(Proxies.class.getName());

    private final Map<String, Registration> byId = new TreeMap<>();
    private final StateWriter writer = new StateWriter();
    private Instant nextExpiry = Instant.MIN;
    private boolean changed;

    private static final class Registration {
        final Requester owner;
        Optional<Instant> seenAt = Optional.empty();
        long revision = Revisions.NONE;
        Set<String> busy = Set.of();
        Set<String> lingering = Set.of();
        Optional<Frontend> frontend = Optional.empty();

        Registration(List<Role> roles) {
            owner = Requester.of(roles, LaunchPolicy.NONE);
        }
    }

    /**
     * Where a proxy listens, as it last reported. Not stored, so a proxy reports it again to a new leader.
     *
     * @param ownAcme whether it orders certificates itself
     * @param httpsPort 0 for none
     * @param groups empty for all
     * @param problems messages by app ID
     * @param servicePorts the service ports that it opens, as pairs of first and last; missing if it did not report them
     */
    record Frontend(
            CatalogReader reader,
            boolean ownAcme,
            boolean automaticCertificates,
            boolean reportsLoad,
            boolean reportsTraffic,
            int httpPort,
            int httpsPort,
            List<String> groups,
            JsonNode problems,
            JsonNode servicePorts) {
        static Frontend read(JsonNode json) {
            boolean traefik = json.path("traefik").asBoolean();
            return new Frontend(
                    traefik
                            ? CatalogReader.TRAEFIK
                            : new CatalogReader(
                                    json.path("addressLists").asBoolean(),
                                    json.path("logins").asBoolean(),
                                    false),
                    json.path("ownAcme").asBoolean(traefik),
                    json.path("automaticCertificates").asBoolean(),
                    json.path("reportsLoad").asBoolean(),
                    json.path("reportsTraffic").asBoolean(),
                    json.path("httpPort").asInt(),
                    json.path("httpsPort").asInt(),
                    json.path("groups").valueStream().map(JsonNode::asText).toList(),
                    json.path("problems"),
                    json.path("servicePorts"));
        }

        boolean serves(List<String> groupsOfPort) {
            return groups.isEmpty() || !Collections.disjoint(groups, groupsOfPort);
        }

        boolean mayOpen(int servicePort) {
            return !servicePorts.isArray()
                    || servicePorts
                            .valueStream()
                            .anyMatch(range -> range.path(0).asInt() <= servicePort
                                    && servicePort <= range.path(1).asInt());
        }

        String url(String host, boolean tls) {
            return tls && httpsPort != 0
                    ? "https://" + host + (httpsPort == 443 ? "" : ":" + httpsPort)
                    : "http://" + host + (httpPort == 80 ? "" : ":" + httpPort);
        }

        List<String> problems(String app) {
            return problems.path(app).valueStream().map(JsonNode::asText).toList();
        }
    }

    Proxies(Map<String, Blob> stored) {
        new StateReader(1, (key, why) -> LOG.log(Level.WARNING, "Skipping stored record ''{0}'': {1}.", key, why))
                .readJson(
                        stored,
                        (key, json) -> byId.put(
                                key.substring(KEY.length()),
                                new Registration(json.path("roles")
                                        .valueStream()
                                        .map(role -> new Role(role.asText()))
                                        .toList())));
    }

    /**
     * Returns false if the caller's roles have too many proxies. A caller with more roles takes the registration over, so
     * that a team cannot keep control of an ID by registering it first.
     */
    boolean register(String id, Requester caller) {
        if (byId.containsKey(id) && covers(byId.get(id).owner, caller)) {
            return true;
        }
        if (byId.values().stream()
                        .filter(proxy -> proxy.owner.roles().equals(caller.roles()))
                        .count()
                >= PER_TENANT_MAX) {
            return false;
        }
        byId.put(id, new Registration(caller.roles()));
        changed = true;
        var json = JsonText.object().put("v", 1);
        caller.roles().stream().map(Role::value).forEach(json.putArray("roles")::add);
        writer.put(KEY + id, json);
        return true;
    }

    void describe(String id, Frontend frontend) {
        Optional.ofNullable(byId.get(id)).ifPresent(proxy -> proxy.frontend = Optional.of(frontend));
        changed = true;
    }

    /** Returns whether a proxy has come, gone or been described since the last call. */
    boolean takeChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }

    boolean described(String id) {
        return byId.containsKey(id) && byId.get(id).frontend.isPresent();
    }

    /** Returns the proxies that see a role's apps. */
    List<Frontend> frontends(Role role) {
        return byId.values().stream()
                .filter(proxy -> proxy.owner.owns(role))
                .flatMap(proxy -> proxy.frontend.stream())
                .toList();
    }

    /** Returns whether every proxy that sees a role's apps is known to report their requests. */
    boolean allReportLoad(Role role) {
        return byId.values().stream()
                .filter(proxy -> proxy.owner.owns(role))
                .allMatch(proxy -> proxy.frontend.filter(Frontend::reportsLoad).isPresent());
    }

    void remove(String id) {
        if (byId.remove(id) != null) {
            writer.delete(KEY + id);
            changed = true;
        }
    }

    boolean contains(String id) {
        return byId.containsKey(id);
    }

    /** Returns whether the proxy is registered, and the caller has all of its roles. */
    boolean belongsTo(String id, Requester caller) {
        return byId.containsKey(id) && covers(caller, byId.get(id).owner);
    }

    private static boolean covers(Requester wider, Requester other) {
        return !wider.confined() || (other.confined() && other.roles().stream().allMatch(wider::owns));
    }

    /**
     * Records what a proxy has applied and still uses. Returns whether that differs from its last report.
     *
     * @param lingering the withdrawn instances of services that follow requests, also beyond the drain timeout
     */
    boolean report(String id, long revision, Set<String> busy, Set<String> lingering, Instant now) {
        var proxy = byId.get(id);
        if (proxy == null) {
            return false;
        }
        boolean differs = proxy.revision != revision || !proxy.busy.equals(busy) || !proxy.lingering.equals(lingering);
        proxy.seenAt = Optional.of(now);
        proxy.revision = revision;
        proxy.busy = busy;
        proxy.lingering = lingering;
        return differs;
    }

    /** Returns whether a proxy may still send traffic to an instance that was withdrawn in the given revision. */
    boolean mayUse(String key, Optional<Role> role, long withdrawal, boolean scaledDown) {
        return byId.values().stream()
                .filter(proxy -> role.map(proxy.owner::owns).orElse(true))
                .anyMatch(proxy -> proxy.revision < withdrawal
                        || lists(proxy.busy, key)
                        || (scaledDown && lists(proxy.lingering, key)));
    }

    private static boolean lists(Set<String> keys, String key) {
        return keys.contains(key) || keys.contains("all");
    }

    /** Removes silent proxies and stores the changes. Silence counts from this scheduler's start at the earliest. */
    void settle(Turn turn) {
        var now = turn.now();
        if (!byId.isEmpty() && !now.isBefore(nextExpiry)) {
            nextExpiry = now.plusSeconds(1);
            new TreeMap<>(byId).forEach((id, proxy) -> {
                var seenAt = proxy.seenAt.orElse(now);
                proxy.seenAt = Optional.of(seenAt);
                if (seenAt.plus(SILENCE_MAX).isBefore(now)) {
                    remove(id);
                }
            });
        }
        writer.flush(turn);
    }
}
