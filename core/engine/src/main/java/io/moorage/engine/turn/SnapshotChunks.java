package io.moorage.engine.turn;

import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.DurableChange.PluginEntriesChanged;
import io.moorage.engine.state.PluginEntries;
import java.util.ArrayList;
import java.util.List;

/** Splits a snapshot into chunks, so that writing or reading it never needs a second copy of the plugins' state. */
final class SnapshotChunks {
    private static final int CHUNK_BYTES = 1024 * 1024;

    private SnapshotChunks() {}

    /** Splits changes that build a state from nothing, and therefore delete no entries. */
    static List<List<DurableChange>> split(List<DurableChange> changes) {
        var chunks = new ArrayList<List<DurableChange>>();
        chunks.add(new ArrayList<>());
        for (var change : changes) {
            if (change instanceof PluginEntriesChanged entries) {
                add(entries, chunks);
            } else if (change instanceof DurableChange.VolumeSet
                    || change instanceof DurableChange.SecretSet
                    || change instanceof DurableChange.RulesChanged) {
                chunks.add(new ArrayList<>(List.of(change)));
            } else {
                chunks.getLast().add(change);
            }
        }
        return chunks;
    }

    private static void add(PluginEntriesChanged entries, List<List<DurableChange>> chunks) {
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < entries.keys().size(); i++) {
            if (bytes >= CHUNK_BYTES) {
                chunks.getLast().add(slice(entries, from, i));
                chunks.add(new ArrayList<>());
                from = i;
                bytes = 0;
            }
            bytes += PluginEntries.bytes(entries.keys().get(i), entries.values().get(i));
        }
        chunks.getLast().add(slice(entries, from, entries.keys().size()));
    }

    private static PluginEntriesChanged slice(PluginEntriesChanged entries, int from, int to) {
        return new PluginEntriesChanged(
                entries.pluginId(),
                entries.keys().subList(from, to),
                entries.values().subList(from, to),
                List.of());
    }
}
