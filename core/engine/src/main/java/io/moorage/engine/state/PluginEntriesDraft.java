package io.moorage.engine.state;

import io.moorage.api.Blob;
import io.moorage.engine.state.PluginEntries.Page;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@link PluginEntries} under change, for one applier at a time: each page that is touched is copied once. */
final class PluginEntriesDraft {
    private final PluginEntries before;
    private final Map<Integer, OpenPage> open = new HashMap<>();
    private Page[] pages;
    private int size;
    private long bytes;

    PluginEntriesDraft(PluginEntries before) {
        this.before = before;
        pages = before.pages;
        size = before.size();
        bytes = before.bytes();
    }

    void put(String key, Blob value) {
        var replaced = open(PluginEntries.pageOf(key, pages.length)).put(key, value);
        bytes += PluginEntries.bytes(key, value) - PluginEntries.bytes(key, replaced);
        if (replaced == null && ++size > pages.length * PluginEntries.PAGE_ENTRIES) {
            spreadOver(pages.length * 2);
        }
    }

    void delete(String key) {
        int number = PluginEntries.pageOf(key, pages.length);
        boolean there = open.containsKey(number) || pages[number].containsKey(key);
        var deleted = there ? open(number).delete(key) : null;
        if (deleted != null) {
            bytes -= PluginEntries.bytes(key, deleted);
            size--;
        }
    }

    private OpenPage open(int number) {
        return open.computeIfAbsent(number, absent -> new OpenPage(pages[number]));
    }

    private void spreadOver(int count) {
        var all = build(pages.length);
        open.clear();
        pages = new Page[count];
        Arrays.fill(pages, Page.EMPTY);
        for (var page : all) {
            for (int i = 0; i < page.size(); i++) {
                open(PluginEntries.pageOf(page.keys[i], count)).put(page.keys[i], page.values[i]);
            }
        }
    }

    private Page[] build(int count) {
        var built = Arrays.copyOf(pages, count);
        open.forEach((number, page) -> built[number] = new Page(page.hashes, page.keys, page.values, page.size));
        return built;
    }

    PluginEntries build() {
        if (size == 0) {
            return PluginEntries.EMPTY;
        }
        if (size < pages.length * PluginEntries.PAGE_ENTRIES / 8 && pages.length > 1) {
            spreadOver(Math.max(1, Integer.highestOneBit(size * 2 / PluginEntries.PAGE_ENTRIES)));
        }
        return open.isEmpty() ? before : new PluginEntries(build(pages.length), size, bytes);
    }

    /** Copied, with some room. */
    private static final class OpenPage {
        private int[] hashes;
        private String[] keys;
        private Blob[] values;
        private int size;

        OpenPage(Page page) {
            size = page.size();
            int room = size + size / 8 + 2;
            hashes = Arrays.copyOf(page.hashes, room);
            keys = Arrays.copyOf(page.keys, room);
            values = Arrays.copyOf(page.values, room);
        }

        /** Returns the previous value. */
        @Nullable
        Blob put(String key, Blob value) {
            int at = PluginEntries.find(hashes, keys, size, key);
            if (at >= 0) {
                var replaced = values[at];
                values[at] = value;
                return replaced;
            }
            if (size == keys.length) {
                hashes = Arrays.copyOf(hashes, size * 2);
                keys = Arrays.copyOf(keys, size * 2);
                values = Arrays.copyOf(values, size * 2);
            }
            int place = -1 - at;
            System.arraycopy(hashes, place, hashes, place + 1, size - place);
            System.arraycopy(keys, place, keys, place + 1, size - place);
            System.arraycopy(values, place, values, place + 1, size - place);
            hashes[place] = PluginEntries.spread(key);
            keys[place] = key;
            values[place] = value;
            size++;
            return null;
        }

        @Nullable
        Blob delete(String key) {
            int at = PluginEntries.find(hashes, keys, size, key);
            if (at < 0) {
                return null;
            }
            var deleted = values[at];
            size--;
            System.arraycopy(hashes, at + 1, hashes, at, size - at);
            System.arraycopy(keys, at + 1, keys, at, size - at);
            System.arraycopy(values, at + 1, values, at, size - at);
            Arrays.fill(keys, size, size + 1, null);
            Arrays.fill(values, size, size + 1, null);
            return deleted;
        }
    }
}
