package io.moorage.master.agents;

import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.link.ServiceUsers;
import io.moorage.link.ToMaster;
import io.moorage.link.WithdrawalWaits;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs {@link WithdrawalWaits} over the links to agents, on one event loop. Thread-safe. */
public final class AgentWithdrawals {
    private final Context context;
    private final Map<Long, AgentSession> sessions;
    private final WithdrawalWaits waits = new WithdrawalWaits();
    private boolean polling;

    AgentWithdrawals(Vertx vertx, Map<Long, AgentSession> sessions) {
        this.context = vertx.getOrCreateContext();
        this.sessions = sessions;
    }

    public void await(IoCall.AwaitWithdrawal call, Consumer<IoEvent> result) {
        context.runOnContext(nothing -> {
            waits.add(call, now(), result);
            if (!polling) {
                polling = true;
                context.runOnContext(afterOtherCalls -> poll());
            }
        });
    }

    public void limit(String service, ServiceUsers users) {
        context.runOnContext(nothing -> waits.limit(service, users));
    }

    void received(long link, ToMaster.WithdrawalsInUse response) {
        context.runOnContext(nothing -> waits.received(link, response));
    }

    private void poll() {
        var links = sessions.values().stream()
                .filter(session -> session.agentId().isPresent())
                .map(AgentSession::number)
                .collect(Collectors.toSet());
        var pause = waits.poll(
                links,
                now(),
                (link, message) -> Optional.ofNullable(sessions.get(link)).ifPresent(session -> session.send(message)));
        polling = pause.isPresent();
        pause.ifPresent(time -> context.owner().setTimer(time.toMillis(), timer -> poll()));
    }

    /** Only differences matter, and a step of the system clock must not change them. */
    private static Instant now() {
        return Instant.EPOCH.plusNanos(System.nanoTime());
    }
}
