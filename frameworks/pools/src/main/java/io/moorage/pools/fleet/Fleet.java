package io.moorage.pools.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.Resources;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.pools.cost.CostLedger;
import io.moorage.pools.model.PoolSpec;
import io.moorage.workload.Turn;
import io.moorage.workload.clock.StoredTime;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All pools and machines: the stored records, this leader's observations and the costs. */
public final class Fleet {
    /** {@code joinBy} is not corrected: it is part of the join token, which a repeated create call must not change. */
    public static final List<StoredTime> TIMES = List.of(
            StoredTime.past("machine/", "/fields/requestedAt"),
            StoredTime.past("machine/", "/fields/phaseSince"),
            CostLedger.CHARGED_UNTIL);

    /** After a longer gap between surveys, such as a failover, the use of a machine is unknown. */
    private static final Duration SAMPLE_MAX = Duration.ofMinutes(2);

    private final StateStore store;
    private final StateTable<Pool> pools;
    private final StateTable<Rental> rentals;
    private final CostLedger costs;
    private final StateTable<Paused> paused;
    private final Ownership ownership;
    private final Map<String, PoolWatch> poolWatches = new HashMap<>();
    private final Map<String, MachineWatch> machineWatches = new HashMap<>();
    private Map<String, Resources> overhead = Map.of();
    private boolean rentalEnded;

    /** The stored record of a pool that an operator has paused. */
    public record Paused(String pool) {}

    public Fleet(Map<String, Blob> state, ClusterId cluster) {
        ownership = new Ownership(cluster);
        store = new StateStore(state);
        pools = store.table("pool", Pool.class);
        rentals = store.table("machine", Rental.class);
        paused = store.table("paused", Paused.class);
        costs = new CostLedger(store);
    }

    public List<Pool> pools() {
        return List.copyOf(pools.all().values());
    }

    public Optional<Pool> pool(String id) {
        return pools.get(id);
    }

    /** Returns the pools that may rent and return machines. */
    List<Pool> scaling() {
        return pools().stream()
                .filter(pool -> pool.active() && !isPaused(pool.id()))
                .toList();
    }

    public boolean isPaused(String id) {
        return paused.get(id).isPresent();
    }

    public void setPaused(String id, boolean pause) {
        if (pause) {
            paused.put(id, new Paused(id));
        } else {
            paused.remove(id);
        }
    }

    /** Returns whether operators see the pool. */
    public boolean visible(Pool pool) {
        return pool.phase() != Pool.Phase.CLEARED || !machines(pool).isEmpty();
    }

    /** Returns the pool's machines, including deleted ones that could still appear. */
    public List<Rental> rentals(Pool pool) {
        return rentals.all().values().stream()
                .filter(rental -> rental.pool().equals(pool.id()))
                .toList();
    }

    /** Returns the pool's machines that may exist. */
    public List<Rental> machines(Pool pool) {
        return rentals(pool).stream().filter(Rental::live).toList();
    }

    /** Returns the machines that have the pool's tags but may belong to another cluster, as of the last complete survey. */
    public List<Rental> unknown(Pool pool) {
        return watch(pool).unknown;
    }

    /** Terminates the {@link #unknown} machines, at an operator's request. */
    public void terminateUnknown(Pool pool, Instant now) {
        unknown(pool).forEach(machine -> put(ownership.claim(machine).in(Rental.Phase.TERMINATING, now)));
        watch(pool).unknown = List.of();
    }

    Ownership ownership() {
        return ownership;
    }

    public double costPerHour(Pool pool) {
        return machines(pool).stream().mapToDouble(Rental::pricePerHour).sum();
    }

    public Optional<RentedAgent> agent(Rental rental) {
        return watch(rental).agent;
    }

    public MachineState state(Rental rental) {
        return MachineState.of(rental, agent(rental));
    }

    public PoolWatch watch(Pool pool) {
        return poolWatches.computeIfAbsent(pool.id(), id -> new PoolWatch());
    }

    void overhead(Map<String, Resources> byTemplate) {
        overhead = byTemplate;
    }

    /** Returns the pool's definition with the resources that waiting work can use. */
    PoolSpec usable(Pool pool) {
        return pool.spec().less(overhead);
    }

    /** Returns a machine whose agent is active although the provider's lists have lacked it for too long. */
    public Optional<Rental> unlisted(Pool pool) {
        return machines(pool).stream()
                .filter(rental -> watch(rental).is(RentedAgent.State.ACTIVE))
                .filter(rental -> watch(rental)
                        .missingSince
                        .filter(since -> watch(pool).listing.notBefore(since.plus(Reconciler.LIST_LAG_MAX)))
                        .isPresent())
                .findFirst();
    }

    public CostLedger costs() {
        return costs;
    }

    /** Returns whether a machine was rented for work that did not use it, which {@link #define} forgets. */
    public boolean hasUnserved(Rental rental) {
        return !watch(rental).unserved.isEmpty();
    }

    /** Creates or replaces a pool. Its settings are checked again, and its delays end. */
    public void define(PoolSpec spec, JsonNode definition, Optional<Duration> lifetime, Instant now) {
        var old = pool(spec.id());
        boolean reached = old.filter(
                        pool -> pool.reached() && pool.spec().account().equals(spec.account()))
                .isPresent();
        put(new Pool(spec, definition, Pool.Phase.ACTIVE, reached, old.flatMap(Pool::boot), lifetime.map(now::plus)));
        poolWatches.remove(spec.id());
        old.ifPresent(
                pool -> rentals(pool).forEach(rental -> watch(rental).unserved.clear()));
        // A repeated create call must equal the first one.
        old.ifPresent(pool -> rentals(pool).stream()
                .filter(rental -> rental.phase() == Rental.Phase.REQUESTED
                        && !createCall(pool.spec(), rental).equals(createCall(spec, rental)))
                .forEach(rental -> put(rental.in(Rental.Phase.TERMINATING, now))));
    }

    /** Stores another value of the field {@code source}, and keeps the pool's lifetime. */
    public void setSource(Pool pool, String source) {
        var definition = pool.definition().<ObjectNode>deepCopy().put("source", source);
        put(new Pool(pool.spec(), definition, pool.phase(), pool.reached(), pool.boot(), pool.removeAt()));
    }

    /** Starts the removal of a pool. Only a list from after this call can end it. */
    public void remove(Pool pool, Pool.Phase phase) {
        paused.remove(pool.id());
        put(pool.in(phase));
        watch(pool).listing = Listing.NONE;
    }

    /** Deletes the records of a pool and its machines, whatever exists at the provider. */
    public void forget(Pool pool) {
        rentals(pool).forEach(this::forget);
        pools.remove(pool.id());
        paused.remove(pool.id());
        poolWatches.remove(pool.id());
    }

    static Optional<ProviderCall> createCall(PoolSpec spec, Rental rental) {
        return rental.type()
                .flatMap(spec::type)
                .map(type -> new ProviderCall.CreateMachine(
                        rental.id(),
                        type.machineType(),
                        spec.agentAttributes(type, rental.id()),
                        spec.domain(),
                        rental.joinBy()));
    }

    void put(Pool pool) {
        pools.put(pool.id(), pool);
    }

    Optional<Rental> rental(String id) {
        return rentals.get(id);
    }

    long nextSequence() {
        return rentals.all().values().stream().mapToLong(Rental::sequence).max().orElse(0) + 1;
    }

    Rental put(Rental rental) {
        rentals.put(rental.id(), rental);
        return rental;
    }

    void deleted(Rental rental, Instant now) {
        charge(rental, now);
        put(rental.in(Rental.Phase.DELETED, now));
        rentalEnded = true;
    }

    void forget(Rental rental) {
        rentals.remove(rental.id());
        machineWatches.remove(rental.id());
        rentalEnded = true;
    }

    /** Sends the retirement if the machine has an agent. */
    void retire(Turn turn, Rental rental, Retirement how) {
        agent(rental).ifPresent(agent -> turn.call(new SchedulerCall.RetireAgent(agent.id(), how, Optional.empty())));
    }

    MachineWatch watch(Rental rental) {
        return machineWatches.computeIfAbsent(rental.id(), id -> new MachineWatch());
    }

    /** Charges all machines up to now, by their use in the last survey. */
    void charge(Instant now) {
        rentals.all().values().forEach(rental -> charge(rental, now));
        costs.storeIfDue(now);
    }

    private void charge(Rental rental, Instant now) {
        if (rental.live() && rental.providerId().isPresent()) {
            var watch = watch(rental);
            var from = watch.chargedUntil.orElseGet(
                    () -> Collections.max(List.of(costs.loadedUntil(), rental.requestedAt())));
            var allocated = watch.agent
                    .filter(agent -> now.isBefore(from.plus(SAMPLE_MAX)))
                    .map(RentedAgent::allocated)
                    .orElse(List.of());
            var shares = CostLedger.shares(rental.resources(), allocated);
            pool(rental.pool())
                    .ifPresent(pool -> costs.charge(pool.spec().account(), rental.pricePerHour(), shares, from, now));
            watch.chargedUntil = Optional.of(now);
        }
    }

    /** Adds all changes to the turn's batch, where they commit before its provider calls are made. */
    public void flush(Turn turn) {
        if (rentalEnded) {
            // A new leader could not charge a machine that has ended.
            rentalEnded = false;
            charge(turn.now());
            costs.store(turn.now());
        }
        store.flush(turn);
    }
}
