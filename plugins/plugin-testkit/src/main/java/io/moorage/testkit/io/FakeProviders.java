package io.moorage.testkit.io;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The calls to node providers of a scheduler under test. Each is pending until the test responds or the scheduler restarts. */
public final class FakeProviders {
    private record Pending(IoCall.CallProvider call, Consumer<IoEvent> results) {}

    private final List<Pending> pending = new ArrayList<>();

    FakeProviders() {}

    /** Returns the calls that have no result yet, oldest first. */
    public List<IoCall.CallProvider> calls() {
        return pending.stream().map(Pending::call).toList();
    }

    public void respond(String id, List<Machine> machines) {
        finish(id, new IoEvent.ProviderResponded(id, machines));
    }

    public void fail(String id, ProviderException.Kind kind, String message) {
        finish(id, new IoEvent.ProviderFailed(id, kind, message));
    }

    void perform(IoCall.CallProvider call, Consumer<IoEvent> results) {
        if (pending.size() >= IoCall.CallProvider.IN_FLIGHT_MAX) {
            results.accept(new IoEvent.ProviderFailed(
                    call.id(), ProviderException.Kind.THROTTLED, "Too many calls are in progress."));
        } else {
            pending.add(new Pending(call, results));
        }
    }

    void reset() {
        pending.clear();
    }

    private void finish(String id, IoEvent result) {
        var found = pending.stream()
                .filter(each -> each.call().id().equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError("Call '%s' is not pending. Pending: %s".formatted(id, calls())));
        pending.remove(found);
        found.results().accept(result);
    }
}
