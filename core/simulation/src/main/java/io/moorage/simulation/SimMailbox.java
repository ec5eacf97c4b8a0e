package io.moorage.simulation;

import io.moorage.agent.engine.AgentOutput;
import io.moorage.api.Blob;
import io.moorage.api.TaskMailbox;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The inbox and outbox of one task. A test plays the task's side. */
public final class SimMailbox {
    private final SimWorld world;
    private final StringBuilder outbox = new StringBuilder();
    private Optional<String> inbox = Optional.empty();
    private long requests;

    SimMailbox(SimWorld world) {
        this.world = world;
    }

    public Optional<String> inbox() {
        return inbox;
    }

    public void append(String ascii) {
        outbox.append(ascii);
    }

    void serve(AgentOutput.ServeMailbox order, BooleanSupplier agentRuns, Consumer<ToMaster> replies) {
        if (order.running() && !inbox.equals(Optional.of(""))) {
            inbox = Optional.of(order.request().inbox().toUtf8());
        }
        long number = ++requests;
        read(order, order.request().reads(), () -> number == requests && agentRuns.getAsBoolean(), replies);
    }

    private void read(AgentOutput.ServeMailbox order, int reads, BooleanSupplier current, Consumer<ToMaster> replies) {
        world.after(Duration.ofMillis(order.request().intervalMillis()), () -> {
            if (!current.getAsBoolean()) {
                return;
            }
            int from = Math.clamp(order.request().offset(), 0, outbox.length());
            var data = outbox.substring(from, Math.min(outbox.length(), from + TaskMailbox.READ_BYTES_MAX));
            if (data.isEmpty() && reads > 1) {
                read(order, reads - 1, current, replies);
            } else {
                replies.accept(order.reply(order.running(), outbox.length(), Blob.utf8(data)));
            }
        });
    }

    /** The outbox is not synced, so its last lines may be lost. */
    void losePower() {
        outbox.setLength(Math.max(0, outbox.length() - world.below(100)));
    }
}
