package io.moorage.master.changes;

import io.moorage.api.AgentId;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.notice.ChangeText;
import io.moorage.engine.notice.Notice;
import io.moorage.engine.state.Decided;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The latest changes to everything but tasks. Standbys record them too, so they survive a failover. Thread-safe.
 *
 * <p>Only the master that served a DELETE request to a plugin lists it, and not for tenants. Edits of cron jobs and
 * engines are not listed; the audit log has them.
 */
public final class RecentChanges {
    public static final int ENTRIES_MAX = 1_000;

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();

    /** Only their reconnection is news; all agents connect after an election. Confined to the master's loop. */
    private final Set<AgentId> disconnected = new HashSet<>();

    /** A change and the time at which this master learned of it. */
    public record Entry(Instant at, Notice notice) {}

    /** Records the changes of a turn. Called on the master's loop. */
    public void record(List<Change> changes, Decided after, Instant now) {
        for (var change : changes) {
            if (isNews(change)) {
                ChangeText.of(after).describe(change).forEach(notice -> add(now, notice));
            }
        }
    }

    private boolean isNews(Change change) {
        if (change instanceof DurableChange) {
            return !(change instanceof DurableChange.KillIntended
                    || change instanceof DurableChange.KillSettled
                    || change instanceof DurableChange.PluginEntriesChanged);
        }
        if (change instanceof LiveChange.AgentRemoved removed) {
            disconnected.remove(removed.agentId());
        }
        return (change instanceof LiveChange.AgentDisconnected lost && disconnected.add(lost.agentId()))
                || (change instanceof LiveChange.AgentConnected back && disconnected.remove(back.agentId()))
                || change instanceof LiveChange.FrameworkConnected
                || change instanceof LiveChange.EpochStarted;
    }

    public synchronized void add(Instant at, Notice notice) {
        entries.add(new Entry(at, notice));
        if (entries.size() > ENTRIES_MAX) {
            entries.remove();
        }
    }

    /** Returns the entries, the oldest first. */
    public synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }
}
