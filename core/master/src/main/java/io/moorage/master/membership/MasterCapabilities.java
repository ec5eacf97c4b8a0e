package io.moorage.master.membership;

import io.moorage.link.Capabilities;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The capabilities of the other masters, polled from their version endpoints. A master has none until it responds, and
 * keeps the last known ones while it is down. Standbys poll too, so that a new leader knows those of the failed one.
 * Thread-safe.
 */
final class MasterCapabilities {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(MasterCapabilities.class);

    private final Supplier<List<MasterAddress>> others;
    private final Map<MasterAddress, Set<String>> known = new ConcurrentHashMap<>();

    private final Map<MasterAddress, Integer> failedPolls = new ConcurrentHashMap<>();
    private final AtomicBoolean leaderChecked = new AtomicBoolean();

    MasterCapabilities(Supplier<List<MasterAddress>> others) {
        this.others = others;
    }

    Set<String> of(MasterAddress other) {
        return known.getOrDefault(other, Set.of());
    }

    /** Returns false after two failed polls in a row; one can be a pause of either master. */
    boolean isReachable(MasterAddress other) {
        return failedPolls.getOrDefault(other, 0) < 2;
    }

    void put(MasterAddress other, Collection<String> capabilities) {
        var advertised = Capabilities.sorted(capabilities);
        if (!advertised.equals(known.put(other, advertised)) && PreviousRelease.isOlder(advertised)) {
            LOG.error("{}", PreviousRelease.tooOld("Master " + other));
        }
    }

    /**
     * Returns why this master cannot join the cluster of this leader. Only the first leader that responds is checked, so
     * an outdated master that wins a later election does not stop the others.
     */
    Optional<String> checkFirstLeader(MasterAddress leader, MasterAddress self) {
        var advertised = leader.equals(self) ? Capabilities.MASTER : known.get(leader);
        return advertised != null && !leaderChecked.getAndSet(true) && PreviousRelease.isOlder(advertised)
                ? Optional.of(PreviousRelease.tooOld("Cannot join the cluster: master " + leader))
                : Optional.empty();
    }

    List<Set<String>> ofOthers() {
        return others.get().stream().map(this::of).toList();
    }

    /** The capabilities that every master has. */
    Set<String> common() {
        var common = new HashSet<>(Capabilities.MASTER);
        others.get().forEach(other -> common.retainAll(of(other)));
        return common;
    }

    Future<Void> poll(PeerClient client, MasterAddress other) {
        return client.get(other, "/moorage/v1/version", INTERVAL)
                .map(version -> PeerInfo.strings(version.toJsonObject(), "capabilities"))
                .andThen(result -> {
                    if (result.succeeded()) {
                        put(other, result.result());
                        failedPolls.remove(other);
                    } else {
                        failedPolls.merge(other, 1, Integer::sum);
                        LOG.debug("Cannot read the capabilities of master {}.", other, result.cause());
                    }
                })
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }
}
