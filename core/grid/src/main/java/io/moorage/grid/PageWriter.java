package io.moorage.grid;

import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.PageAppliers;
import io.moorage.engine.state.StatePage;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Writes consistent cuts of the state beside the ring: the pages of one state that differ from the last cut's, then a manifest
 * that names them all, then what is superseded goes. One cut at a time, one thread only.
 */
final class PageWriter {
    private static final int WRITE_BYTES = 1024 * 1024;

    private final GridPort port;
    private final long term;
    private final Attachment.Source attachments;
    private Map<String, Attachment> pages = Map.of();
    private Manifest manifest = new Manifest(0, 0, -1, Map.of());
    private final Set<String> superseded = new HashSet<>();
    private boolean busy;
    private boolean rewrite;

    /** The state after one turn. */
    record Cut(long sequence, long command, long gridPosition, ClusterState state) {}

    /** Lets pages of the state be compared and written like attachments. */
    private record OfState(StatePage page) implements Attachment {
        @Override
        public String name() {
            return page.name();
        }

        @Override
        public byte[] encode() {
            return Manifest.PAGES.encode(page);
        }
    }

    PageWriter(GridPort port, long term, Attachment.Source attachments) {
        this.attachments = attachments;
        this.port = port;
        this.term = term;
    }

    boolean busy() {
        return busy;
    }

    /** The newest that is in place. */
    Manifest manifest() {
        return manifest;
    }

    /** The next cut has every page, for some of those that are in place may not be there any more. */
    void rewriteAll() {
        rewrite = true;
        pages = Map.of();
    }

    void write(Cut cut, Consumer<Boolean> done) {
        busy = true;
        boolean all = rewrite;
        rewrite = false;
        var next = new LinkedHashMap<String, Attachment>();
        PageAppliers.pagesOf(cut.state()).forEach((name, page) -> next.put(name, new OfState(page)));
        attachments
                .of(new Copy(term, cut.sequence(), cut.command(), cut.state()))
                .forEach(page -> next.put(Manifest.ATTACHED + page.name(), page));
        var places = new HashMap<String, Long>();
        var changed = new ArrayDeque<Map.Entry<String, Attachment>>();
        next.forEach((name, page) -> {
            var before = manifest.pages().get(name);
            if (!all && before != null && page.equals(pages.get(name))) {
                places.put(name, before);
            } else {
                places.put(name, cut.sequence());
                changed.add(Map.entry(name, page));
                // Until the manifest is in place nobody knows whether this attempt counts.
                superseded.add(Manifest.key(term, name, cut.sequence()));
            }
        });
        var following = new Manifest(cut.sequence(), cut.command(), cut.gridPosition(), places);
        writePages(changed, cut.sequence(), written -> {
            if (written) {
                writeManifest(following, next, done);
            } else {
                end(false, done);
            }
        });
    }

    private void writePages(ArrayDeque<Map.Entry<String, Attachment>> left, long sequence, Consumer<Boolean> done) {
        if (left.isEmpty()) {
            done.accept(true);
            return;
        }
        var some = new LinkedHashMap<String, byte[]>();
        for (int bytes = 0; !left.isEmpty() && bytes < WRITE_BYTES; ) {
            var page = left.remove();
            var encoded = page.getValue().encode();
            some.put(Manifest.key(term, page.getKey(), sequence), encoded);
            bytes += encoded.length;
        }
        port.setPages(some, written -> {
            if (written) {
                writePages(left, sequence, done);
            } else {
                done.accept(false);
            }
        });
    }

    private void writeManifest(Manifest following, Map<String, Attachment> next, Consumer<Boolean> done) {
        port.setPages(Map.of(Manifest.key(term), Manifest.CODEC.encode(following)), written -> {
            if (written) {
                superseded.addAll(manifest.keys(term));
                superseded.removeAll(following.keys(term));
                manifest = following;
                pages = next;
                port.removePages(Set.copyOf(superseded));
                superseded.clear();
            }
            end(written, done);
        });
    }

    private void end(boolean written, Consumer<Boolean> done) {
        busy = false;
        rewrite |= !written;
        done.accept(written);
    }
}
