package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.WantedPlugin;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SettingChanges;
import io.moorage.master.plugins.status.PluginActionException;
import io.moorage.master.plugins.status.PluginStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What operators ask of plugins. Carried out on the thread of {@link WantedPlugins}, and answered when what was asked is released. */
final class PluginActions {
    private static final Duration AWAIT_EVERY = Duration.ofMillis(20);
    private static final Duration AWAIT_MAX = Duration.ofSeconds(15);

    private final PluginHost host;
    private final PluginZips zips;
    private final WantedPlugins wanted;

    PluginActions(PluginHost host, PluginZips zips, WantedPlugins wanted) {
        this.host = host;
        this.zips = zips;
        this.wanted = wanted;
    }

    /** Lets the zip of that name in the operator's folder run, in place of what runs under its id. */
    CompletableFuture<PluginStatus> install(String name, String sha256, SettingChanges changes) {
        return ask(answer -> {
            var zip = zips.named(name, sha256);
            var id = zip.id();
            checkFree(id);
            var before = host.led().wanted(id);
            var hosted = host.plugin(id);
            var stored = changes.applyTo(host.led().storedSettings(id));
            var pin = Optional.<Command>of(new Command.InstallPlugin(id, zip.version(), zip.sha256(), stored));
            var source = zips.source(zip, false, host.led().outOfProcess(id), changes);
            claim(id, answer);
            wanted.forgetFailure(id);
            wanted.settleSoon();
            boolean isThere = isStored(id, stored)
                    && hosted.filter(plugin -> plugin.hearsAs(zip.sha256())).isPresent();
            var running = isThere
                    ? CompletableFuture.<Void>completedFuture(null)
                    : hosted.map(plugin -> plugin.replace(source, pin)).orElseGet(() -> host.install(source, pin));
            running.whenComplete((done, error) -> wanted.run(() -> {
                if (error != null && hosted.isEmpty()) {
                    host.drop(id);
                }
                finish(answer, id, error, "install '%s'".formatted(name), () -> isPinned(zip) && isStored(id, stored));
            }));
            answer.thenRun(() -> wanted.run(() -> zips.delete(
                    id,
                    other -> before.filter(old -> old.sha256().equals(other.sha256()))
                                    .isPresent()
                            && !other.sha256().equals(zip.sha256()))));
        });
    }

    private boolean isStored(PluginId id, Map<String, String> settings) {
        return host.led().storedSettings(id).equals(settings);
    }

    private boolean isPinned(PluginZip zip) {
        return host.plugin(zip.id())
                        .filter(plugin -> plugin.hearsAs(zip.sha256()))
                        .isPresent()
                && host.led()
                        .wanted(zip.id())
                        .filter(known -> known.sha256().equals(zip.sha256()))
                        .isPresent();
    }

    /**
     * Ends a plugin, or goes back to the bundled one of its id. Done when nothing of it is left. A zip that cannot be read has no id:
     * its file's name takes the place.
     */
    CompletableFuture<PluginStatus> remove(PluginId id) {
        return ask(answer -> {
            checkFree(id);
            var plugin = host.plugin(id);
            if (plugin.filter(hosted -> hosted.source() instanceof RemoteSource).isPresent()) {
                host.drop(id);
                answer.complete(plugin.get().status());
                return;
            }
            if (host.led().wanted(id).isEmpty()) {
                var rejected = wanted.notHosted().stream()
                        .filter(row -> row.id().equals(id.value()))
                        .findFirst();
                if (rejected.isPresent() && zips.delete(id, zip -> true)) {
                    wanted.settleSoon();
                    wanted.run(() -> answer.complete(rejected.get()));
                    return;
                }
                var unreadable = plugin.isEmpty() ? zips.deleteUnreadable(id.value()) : Optional.<PluginStatus>empty();
                if (unreadable.isPresent()) {
                    wanted.settleSoon();
                    answer.complete(unreadable.get());
                    return;
                }
                throw host.plugin(id).isEmpty()
                        ? unknown(id)
                        : new PluginActionException(
                                RefusalCode.CALLER_STALE,
                                "Cannot remove plugin '%s': it is bundled with Moorage. To replace it, install a zip with the same ID: moor plugin install FILE."
                                        .formatted(id.value()));
            }
            var last = host.plugin(id)
                    .map(HostedPlugin::status)
                    .orElseGet(() -> wanted.missing(id, host.led().wanted(id).orElseThrow(), List.of()));
            wanted.submit(new Command.RemovePlugin(id, zips.bundled().containsKey(id)));
            await(answer, () -> host.led().wanted(id).isEmpty(), () -> last);
        });
    }

    /** Opens a plugin's code anew and lets it take over from committed state. */
    CompletableFuture<PluginStatus> restart(PluginId id, Optional<Boolean> outOfProcess, SettingChanges changes) {
        return ask(answer -> {
            checkFree(id);
            var hosted = host.plugin(id).orElse(null);
            if (hosted == null) {
                var why = wanted.notHosted().stream()
                        .filter(row -> row.id().equals(id.value()))
                        .map(PluginStatus::reason)
                        .findFirst();
                throw why.isEmpty() ? unknown(id) : new PluginActionException(RefusalCode.CALLER_STALE, why.get());
            }
            if (outOfProcess.equals(Optional.of(false)) && !hosted.source().bundled()) {
                throw new PluginActionException(
                        RefusalCode.CALLER_INVALID,
                        "Cannot move plugin '%s' into the master: only bundled plugins run there. Omit --in-process."
                                .formatted(id.value()));
            }
            boolean outside = outOfProcess.orElse(host.led().outOfProcess(id));
            var stored = changes.applyTo(host.led().storedSettings(id));
            var source = zips.again(hosted.source(), outside, changes);
            claim(id, answer);
            hosted.replace(source, Optional.of(new Command.PlacePlugin(id, outside, stored)))
                    .whenComplete((done, error) -> wanted.run(() -> finish(
                            answer,
                            id,
                            error,
                            "restart plugin '%s'".formatted(id.value()),
                            () -> host.led().outOfProcess(id) == outside
                                    && isStored(id, stored)
                                    && host.plugin(id)
                                            .filter(HostedPlugin::hears)
                                            .isPresent())));
        });
    }

    /**
     * Until it is answered: before that the registry may still want what was. All is answered on the thread of {@link WantedPlugins}, so that it
     * is free when whoever was answered asks again.
     */
    private void claim(PluginId id, CompletableFuture<PluginStatus> answer) {
        wanted.claim(id);
        answer.whenComplete((done, error) -> wanted.release(id));
    }

    private interface Action {
        void run(CompletableFuture<PluginStatus> answer) throws PluginActionException, IOException;
    }

    private CompletableFuture<PluginStatus> ask(Action action) {
        var answer = new CompletableFuture<PluginStatus>();
        wanted.run(() -> {
            try {
                if (!host.led().leads()) {
                    throw new PluginActionException(RefusalCode.CAPACITY_QUEUE_FULL, "This master is not the leader.");
                }
                action.run(answer);
            } catch (PluginActionException | IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    private static PluginActionException unknown(PluginId id) {
        return new PluginActionException(
                RefusalCode.CALLER_NOT_FOUND,
                "Plugin '%s' not found. Run 'moor plugin list' to list plugins.".formatted(id.value()));
    }

    private void checkFree(PluginId id) throws PluginActionException {
        boolean leaving = host.led()
                .wanted(id)
                .filter(known -> known.standing() != WantedPlugin.Standing.WANTED)
                .isPresent();
        if (leaving || wanted.isClaimed(id)) {
            throw new PluginActionException(
                    RefusalCode.CALLER_STALE,
                    "Plugin '%s' is being installed or removed. Retry when that has finished.".formatted(id.value()));
        }
    }

    private void finish(
            CompletableFuture<PluginStatus> answer,
            PluginId id,
            @Nullable Throwable error,
            String what,
            BooleanSupplier done) {
        if (error == null) {
            await(answer, done, () -> host.plugin(id).orElseThrow().status());
            return;
        }
        var cause =
                error instanceof CompletionException wrapped && wrapped.getCause() != null ? wrapped.getCause() : error;
        var after = host.plugin(id).isPresent() ? " The previous version is still running." : "";
        var refusal = host.led().leads()
                ? new PluginActionException(
                        RefusalCode.CALLER_STALE, "Cannot %s: %s%s".formatted(what, cause.getMessage(), after))
                : new PluginActionException(RefusalCode.CAPACITY_QUEUE_FULL, "This master is no longer the leader.");
        Runnable refuse = () -> answer.completeExceptionally(refusal);
        await(() -> goesOn(id), refuse, refuse, deadline());
    }

    /** Whether what ran before is asked again, or never will be. */
    private boolean goesOn(PluginId id) {
        var plugin = host.plugin(id);
        return plugin.isEmpty()
                || plugin.get().hears()
                || plugin.get().failure().isPresent();
    }

    private void await(CompletableFuture<PluginStatus> answer, BooleanSupplier done, Supplier<PluginStatus> status) {
        await(
                done,
                () -> answer.complete(status.get()),
                () -> answer.completeExceptionally(new PluginActionException(
                        RefusalCode.CAPACITY_QUEUE_FULL,
                        "The operation did not finish within %s and may or may not have taken effect. Check with 'moor plugin list'."
                                .formatted(AWAIT_MAX))),
                deadline());
    }

    private static long deadline() {
        return System.nanoTime() + AWAIT_MAX.toNanos();
    }

    private void await(BooleanSupplier done, Runnable then, Runnable otherwise, long deadline) {
        if (done.getAsBoolean()) {
            then.run();
        } else if (!host.led().leads() || System.nanoTime() - deadline > 0) {
            otherwise.run();
        } else {
            wanted.runAfter(AWAIT_EVERY, () -> await(done, then, otherwise, deadline));
        }
    }
}
