package io.moorage.master.plugins.runtime;

import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.server.SharedSlots;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What one plugin was asked over HTTP and has not answered. */
public final class OpenRequests {
    private final SharedSlots slots = new SharedSlots(new SharedLimit(PluginHostConfig.REQUESTS_MAX, "requests"));
    private final Map<RequestId, Runnable> open = new ConcurrentHashMap<>();
    private final RequestWatcher watcher;

    public OpenRequests(RequestWatcher watcher) {
        this.watcher = watcher;
    }

    /** Returns false if the caller's team has no room for another request. */
    public boolean add(RequestId id, Requester caller) {
        var slot = slots.acquire(caller);
        slot.ifPresent(release -> open.put(id, release));
        return slot.isPresent();
    }

    /** Returns whether the request was open. */
    public boolean forget(RequestId id) {
        var release = Optional.ofNullable(open.remove(id));
        release.ifPresent(Runnable::run);
        return release.isPresent();
    }

    public void clear() {
        open.keySet().forEach(this::forget);
    }

    public void fail(RequestId id, int status, String sentence) {
        if (forget(id)) {
            watcher.failed(id, status, sentence);
        }
    }

    public void failAll(int status, String sentence) {
        open.keySet().forEach(id -> fail(id, status, sentence));
    }

    /** The batch without answers to what this plugin was not asked; who waits for the others is told. */
    public Batch decided(Batch batch) {
        var calls = batch.calls().stream()
                .filter(call -> !(call instanceof SchedulerCall.Respond respond) || forget(respond.requestId()))
                .toList();
        for (var call : calls) {
            if (call instanceof SchedulerCall.Respond respond) {
                watcher.decided(respond.requestId());
            } else if (call instanceof SchedulerCall.Io(IoCall.OpenStream stream) && forget(stream.requestId())) {
                watcher.decided(stream.requestId());
            }
        }
        return new Batch(calls);
    }
}
