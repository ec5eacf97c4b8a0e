package io.moorage.master.backup;

import io.moorage.api.Epoch;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.tokens.RestoredTokens;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.Decided;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.taskhistory.PeriodicWork;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread with which a leader copies new revocations to the store, and repeats those that its registry has lost. */
final class RevocationSync implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RevocationSync.class);
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final int PAUSE_INTERVALS = 20;

    private final MasterLoop loop;
    private final StoredRevocations store;
    private final BooleanSupplier early;
    private final Map<String, IssuedToken> stored = new TreeMap<>();
    private final PeriodicWork worker;
    private List<String> keys = List.of();
    private volatile Optional<Epoch> loadedIn = Optional.empty();
    private boolean complete;
    private int pause;
    private boolean failing;

    /** @param early whether the store should be left alone unless there is work */
    RevocationSync(MasterLoop loop, StoredRevocations store, BooleanSupplier early) {
        this.loop = loop;
        this.store = store;
        this.early = early;
        worker = new PeriodicWork("store revocations", INTERVAL, this::check);
    }

    private void check() {
        if (pause > 0) {
            pause--;
            return;
        }
        var published = loop.published();
        if (!published.leads()) {
            return;
        }
        try {
            sync(published.epoch().orElseThrow(), published.state().decided(), Instant.now());
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("Cannot keep the revoked tokens in the store; retrying: {}", e.toString());
            }
            failing = true;
            pause = PAUSE_INTERVALS;
        }
    }

    private void sync(Epoch epoch, Decided decided, Instant now) throws IOException {
        var markers = decided.tokens().values().stream()
                .filter(token -> token.ends().isPresent() && token.expiresAt().isAfter(now))
                .toList();
        if (!loadedIn.equals(Optional.of(epoch))) {
            if (markers.isEmpty() && !decided.held() && early.getAsBoolean()) {
                return;
            }
            load();
            loadedIn = Optional.of(epoch);
        }
        stored.values().removeIf(marker -> !marker.expiresAt().isAfter(now));
        var missing = stored.values().stream()
                .filter(marker -> !decided.tokens().containsKey(marker.id()))
                .toList();
        missing.forEach(marker -> loop.offer(epoch, new Command.IssueToken(Ticket.NONE, marker)));
        if (missing.isEmpty() && complete && RestoredTokens.areSuspended(decided)) {
            loop.offer(epoch, new Command.IssueToken(Ticket.NONE, IssuedToken.REVOCATIONS_READ));
        }
        // A cluster on hold may be a trial, which must not change the store.
        if (!decided.held() && !markers.stream().map(IssuedToken::id).allMatch(stored::containsKey)) {
            var all = new TreeMap<>(stored);
            markers.forEach(marker -> all.put(marker.id(), marker));
            keys = List.of(store.replace(keys, List.copyOf(all.values())));
            stored.putAll(all);
        }
    }

    private void load() throws IOException {
        stored.clear();
        var intact = new ArrayList<String>();
        var all = store.keys();
        for (var key : all) {
            try {
                store.read(key).forEach(marker -> stored.put(marker.id(), marker));
                intact.add(key);
            } catch (DamagedBackupException e) {
                LOG.warn("Cannot read a list of revoked tokens: {}", e.getMessage());
            }
        }
        keys = intact;
        // A store without this cluster's revocations and backups is not its old one.
        complete = intact.equals(all)
                && !(all.isEmpty() && store.repository().names().isEmpty());
    }

    /** Reads the store again, because the cluster has accepted another one. */
    void reset() {
        loadedIn = Optional.empty();
    }

    @Override
    public void close() {
        worker.close();
    }
}
