package io.moorage.master.plugins;

import io.moorage.hosting.PluginRefusedException;
import io.moorage.master.plugins.status.PluginSource;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Whose code is a plugin's: the runner that is present, the next one while it is opened beside it, and the one before, to fall back
 * to until the present one has made its scheduler. Not thread-safe; guarded by its plugin.
 */
final class Succession {
    private PluginRunner present;
    private @Nullable PluginRunner next;
    private @Nullable PluginRunner fallback;
    private @Nullable PluginSource retired;
    private CompletableFuture<Void> ending = CompletableFuture.completedFuture(null);

    Succession(PluginRunner first) {
        present = first;
    }

    PluginRunner present() {
        return present;
    }

    boolean isPresent(PluginRunner runner) {
        return runner == present;
    }

    boolean isNext(PluginRunner runner) {
        return runner == next;
    }

    /** The one that is opened to take over; null if none is. */
    @Nullable
    PluginRunner next() {
        return next;
    }

    /** Whether it is open what comes of a runner, the first or the next. */
    boolean underWay() {
        return !ending.isDone();
    }

    /** It is to be told what comes of the present one. */
    CompletableFuture<Void> begin() {
        ending = new CompletableFuture<>();
        return ending;
    }

    /** The same of one that is to take over. */
    CompletableFuture<Void> begin(PluginRunner candidate) {
        next = candidate;
        candidate.start();
        return begin();
    }

    /** The present one's source is to be opened again by this runner, which its caller starts. */
    void reopen(PluginRunner runner) {
        present = runner;
    }

    /** @param keep whether what was present could go on */
    void takeOver(PluginRunner runner, boolean keep) {
        if (keep) {
            fallback = present;
        } else {
            present.close();
        }
        retired = present.source();
        present = runner;
        next = null;
    }

    /** The next one cannot be used; what is present is not touched. */
    void dropNext() {
        if (next != null) {
            var source = next.source();
            next = null;
            release(source);
        }
    }

    /** The present one has made its scheduler, so what was before it is done with. */
    void succeeded() {
        if (fallback != null) {
            fallback.close();
            fallback = null;
        }
        if (retired != null) {
            release(retired);
            retired = null;
        }
        ending.complete(null);
    }

    /** There is nothing to fall back to if that is this runner. */
    void dropFallback(PluginRunner lost) {
        if (fallback == lost) {
            lost.close();
            fallback = null;
        }
    }

    /** Back to the one before; false if there is none. */
    boolean fallBack() {
        if (fallback == null) {
            return false;
        }
        var source = present.source();
        present.close();
        present = fallback;
        fallback = null;
        retired = null;
        release(source);
        return true;
    }

    /** The leadership is over, and with it what had not ended. */
    void giveUp() {
        if (next != null) {
            next.close();
            next = null;
        }
        fallBack();
    }

    void failed(String sentence) {
        ending.completeExceptionally(new PluginRefusedException(sentence));
    }

    void close() {
        if (next != null) {
            next.close();
        }
        if (fallback != null) {
            fallback.close();
        }
        present.close();
        present.source().close();
    }

    private void release(PluginSource source) {
        if (source != present.source()) {
            source.close();
        }
    }
}
