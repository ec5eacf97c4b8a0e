package io.moorage.pools.cost;

import io.moorage.api.machine.ProviderAccount;
import io.moorage.api.machine.RentedAgent;
import io.moorage.workload.clock.StoredTime;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The machine hours and cost of each pool and role, by hour. Charges collect in memory and are stored every few minutes with the time
 * that they reach, so that a new leader charges the rest.
 */
public final class CostLedger {
    public static final Duration RETENTION = Duration.ofDays(92);
    public static final int RECORDS_MAX = 20_000;
    public static final int ROLES_MAX = 100;

    /** A step of the clock is not time that the machines have run. */
    public static final StoredTime CHARGED_UNTIL = StoredTime.past("charged/", "/fields/until");

    private static final Duration STORE_EVERY = Duration.ofMinutes(5);
    private static final long HOUR_MILLIS = 3_600_000;
    private static final String PROGRESS = "all";

    /** The key of time that no role used. No role has this name. */
    private static final String NO_ROLE = "";

    private static final Comparator<Row> ROW_ORDER = Comparator.comparing(Row::pool)
            .thenComparing(row -> row.provider().orElse(""))
            .thenComparing(row -> row.role().orElse(NO_ROLE));

    private final StateTable<Hour> hours;
    private final StateTable<Progress> progress;
    private final SortedMap<String, Hour> unsaved = new TreeMap<>();
    private final Instant loadedUntil;
    private Instant storeAt = Instant.MIN;

    /** Machine hours and their cost. */
    public record Amount(double machineHours, double cost) {
        Amount plus(Amount other) {
            return new Amount(machineHours + other.machineHours, cost + other.cost);
        }
    }

    /** The charges of one pool in one hour. Releases before 0.5 stored no provider. */
    public record Hour(String pool, Map<String, Amount> byRole, Optional<String> provider) {
        public Hour {
            provider = provider == null ? Optional.empty() : provider;
        }
    }

    /** The time up to which the stored hours include all machines. */
    public record Progress(Instant until) {}

    /** A sum of charges. The role is empty for boot, idle and unallocated time. */
    public record Row(String pool, Optional<String> provider, Optional<String> role, Amount amount) {}

    public CostLedger(StateStore store) {
        hours = store.table("cost", Hour.class);
        progress = store.table("charged", Progress.class);
        loadedUntil = progress.get(PROGRESS).map(Progress::until).orElse(Instant.EPOCH);
    }

    /** Returns the time up to which earlier leaders have charged. */
    public Instant loadedUntil() {
        return loadedUntil;
    }

    /** Returns each role's dominant share of a machine, scaled down if the sum exceeds one. */
    public static Map<String, Double> shares(
            Map<String, Double> resources, List<RentedAgent.RoleAllocation> allocated) {
        var shares = new TreeMap<String, Double>();
        for (var allocation : allocated) {
            resources.forEach((name, total) -> shares.merge(
                    allocation.role().value(), allocation.resources().units(name) / total, Math::max));
        }
        double sum = Math.max(
                1, shares.values().stream().mapToDouble(Double::doubleValue).sum());
        shares.replaceAll((role, share) -> share / sum);
        return shares;
    }

    /** Charges a period of one machine. */
    public void charge(
            ProviderAccount account, double pricePerHour, Map<String, Double> shares, Instant from, Instant to) {
        var pool = account.pool();
        var all = new TreeMap<>(shares);
        all.put(
                NO_ROLE,
                1 - shares.values().stream().mapToDouble(Double::doubleValue).sum());
        all.values().removeIf(share -> share < 1e-9);
        long start = Math.max(from.toEpochMilli(), to.minus(RETENTION).toEpochMilli());
        while (start < to.toEpochMilli()) {
            long end = Math.min(to.toEpochMilli(), (start / HOUR_MILLIS + 1) * HOUR_MILLIS);
            double length = (double) (end - start) / HOUR_MILLIS;
            var byRole = unsaved.computeIfAbsent(
                            key(start / HOUR_MILLIS) + pool,
                            key -> new Hour(
                                    pool,
                                    new TreeMap<>(
                                            hours.get(key).map(Hour::byRole).orElse(Map.of())),
                                    Optional.of(account.provider())))
                    .byRole();
            all.forEach((role, share) -> byRole.merge(
                    byRole.size() < ROLES_MAX || byRole.containsKey(role) ? role : NO_ROLE,
                    new Amount(length * share, length * share * pricePerHour),
                    Amount::plus));
            start = end;
        }
    }

    /** Stores the charges if that is due. Call it when every machine is charged up to now. */
    public void storeIfDue(Instant now) {
        if (!now.isBefore(storeAt)) {
            store(now);
        }
    }

    /** Stores the charges, which include every machine up to now, and deletes the oldest. */
    public void store(Instant now) {
        if (unsaved.isEmpty()) {
            return;
        }
        unsaved.forEach(hours::put);
        unsaved.clear();
        progress.put(PROGRESS, new Progress(now));
        storeAt = now.plus(STORE_EVERY);
        var oldest = key(now.minus(RETENTION).toEpochMilli() / HOUR_MILLIS);
        while (hours.all().size() > RECORDS_MAX || !hours.all().headMap(oldest).isEmpty()) {
            hours.remove(hours.all().firstKey());
        }
    }

    /** Sums the hours that overlap the period, by pool, provider and role. */
    public List<Row> rows(Instant from, Instant to) {
        var first = key(Math.max(0, from.getEpochSecond()) / 3600);
        var end = key(Math.ceilDiv(Math.max(0, to.getEpochSecond()), 3600));
        var selected = new TreeMap<>(hours.all().subMap(first, end));
        selected.putAll(unsaved.subMap(first, end));
        var providers = new HashMap<String, String>();
        var sums = new TreeMap<Row, Amount>(ROW_ORDER);
        // An hour without a provider counts for the pool's next known one.
        for (var hour : selected.reversed().values()) {
            hour.provider().ifPresent(provider -> providers.put(hour.pool(), provider));
            var provider = Optional.ofNullable(providers.get(hour.pool()));
            hour.byRole()
                    .forEach((role, amount) -> sums.merge(
                            new Row(
                                    hour.pool(),
                                    provider,
                                    role.equals(NO_ROLE) ? Optional.empty() : Optional.of(role),
                                    amount),
                            amount,
                            Amount::plus));
        }
        return sums.entrySet().stream()
                .map(sum -> new Row(
                        sum.getKey().pool(),
                        sum.getKey().provider(),
                        sum.getKey().role(),
                        sum.getValue()))
                .toList();
    }

    private static String key(long hour) {
        var digits = Long.toString(Math.min(hour, 99_999_999));
        return "0".repeat(8 - digits.length()) + digits + "/";
    }
}
