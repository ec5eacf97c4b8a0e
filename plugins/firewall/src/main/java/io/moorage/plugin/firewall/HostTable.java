package io.moorage.plugin.firewall;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/** Keeps the kernel's table equal to the {@link Ruleset} of the current tasks. Thread-safe. */
final class HostTable {
    static final long CHECK_NANOS = 2_000_000_000L;

    /** On an overloaded host nft can fail or time out, which leaves the rules as they were. */
    static final long GRACE_NANOS = 60_000_000_000L;

    private final Ruleset ruleset;
    private final Nftables nftables;
    private final LongSupplier nanos;
    private final Map<ContainerId, Ruleset.Task> tasks =
            new ConcurrentSkipListMap<>(Comparator.comparing(ContainerId::value));

    /** A user stays after its last task, so that short tasks do not reload the table. */
    private final NavigableSet<Integer> users = new TreeSet<>();

    private final LinkLocalRules linkLocal;

    private volatile boolean services;
    private String loaded = "";
    private String listing = "";
    private long checkedAt;
    private long failingSince;
    private Optional<String> failure = Optional.empty();

    HostTable(Ruleset ruleset, Nftables nftables, LongSupplier nanos, LinkLocalRules linkLocal) {
        this.linkLocal = linkLocal;
        this.ruleset = ruleset;
        this.nftables = nftables;
        this.nanos = nanos;
    }

    /** Adds tasks, and returns why the rules are not in effect if they are not. */
    synchronized Optional<String> add(Map<ContainerId, Ruleset.Task> added) {
        tasks.putAll(added);
        added.values().stream().map(Ruleset.Task::uid).filter(uid -> uid > 0).forEach(users::add);
        return update(added.values().stream().anyMatch(this::needsComparison));
    }

    /** A comparison starts nft, which takes longer than the rest of a launch. Without ports to close, the probe is enough. */
    private boolean needsComparison(Ruleset.Task task) {
        return task.protection().isPresent()
                || task.confined()
                || (task.access().isPresent() && (task.ports().count() > 0 || RuleProbe.isLost(ruleset.table())));
    }

    /** Sets whether services are protected, from the next {@link #add} on. */
    void protectServices(boolean enabled) {
        services = enabled;
    }

    boolean protectsServices() {
        return services;
    }

    synchronized void remove(ContainerId id) {
        if (tasks.remove(id) != null) {
            update(false);
        }
    }

    /** Never blocks. */
    Optional<Ruleset.Task> find(ContainerId id) {
        return Optional.ofNullable(tasks.get(id));
    }

    /** Restores rules that another program has changed, and returns why that failed if it did. */
    synchronized Optional<String> check() {
        return failure.isPresent() || (isNeeded() && nanos.getAsLong() - checkedAt >= CHECK_NANOS)
                ? update(true)
                : failure;
    }

    /** Like {@link #check}, but returns only a failure that has lasted for the grace period. */
    synchronized Optional<String> lastingFailure() {
        return check().filter(cause -> nanos.getAsLong() - failingSince >= GRACE_NANOS);
    }

    /** Like {@link #check}, but returns only a failure that leaves the ports of services open. */
    synchronized Optional<String> openFailure() {
        return check().filter(cause -> services && RuleProbe.isLost(ruleset.table()));
    }

    /** Deletes the table unless tasks need it. Those stay protected while no agent runs. */
    synchronized void close() {
        if (tasks.values().stream().noneMatch(task -> task.uid() > 0 || services) && isNeeded()) {
            users.clear();
            linkLocal.clear();
            services = false;
            update(false);
        }
    }

    private boolean isNeeded() {
        return services || !users.isEmpty();
    }

    private Optional<String> update(boolean compare) {
        var script = ruleset.script(users, tasks.values(), services) + linkLocal.hostScript(ruleset.table());
        if (script.equals(loaded) && !compare) {
            return failure;
        }
        try {
            if (!script.equals(loaded) || failure.isPresent() || !intact()) {
                loaded = script;
                nftables.run(List.of(), script);
                listing = isNeeded() ? list() : "";
            }
            failure = Optional.empty();
        } catch (IOException e) {
            if (failure.isEmpty()) {
                failingSince = nanos.getAsLong();
            }
            failure = Optional.of("%s. The agent must run as root, with nftables installed".formatted(e.getMessage()));
        }
        checkedAt = nanos.getAsLong();
        return failure;
    }

    private boolean intact() {
        try {
            return list().equals(listing);
        } catch (IOException deleted) {
            return false;
        }
    }

    private String list() throws IOException {
        return nftables.run(List.of(), "list table inet %s\n".formatted(ruleset.table()));
    }
}
