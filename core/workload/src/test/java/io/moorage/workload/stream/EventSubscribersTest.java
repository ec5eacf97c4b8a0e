package io.moorage.workload.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Deliveries;
import io.moorage.workload.Turn;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventSubscribersTest {
    private static final RequestId ID = new RequestId(1);
    private static final Request REQUEST = new Request("GET", "/events", Map.of(), Map.of(), Blob.EMPTY);
    private final EventSubscribers subscribers = new EventSubscribers();
    private final Turn turn = Deliveries.turn();

    @Test
    void shouldReplayTheWantedBacklogAndSplitALargeEvent() {
        var large = "x".repeat(IoCall.BODY_BYTES_MAX);
        subscribers.subscribe(
                turn,
                new SchedulerEvent.Requested(ID, REQUEST),
                event -> !event.id().equals("1"),
                List.of(event("1", "old"), event("2", "a\r\nb")));
        subscribers.publish(turn, event("", large));

        assertThat(written()).isEqualTo("id: 2\nevent: t\ndata: a\ndata: b\n\nevent: t\ndata: " + large + "\n\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100_000})
    void shouldCloseStreamsInsteadOfOverfillingTheBatch(int size) {
        subscribers.subscribe(turn, new SchedulerEvent.Requested(ID, REQUEST));
        var event = event("", "x".repeat(size));
        for (int i = 0; i < 10_000; i++) {
            subscribers.publish(turn, event);
        }

        assertThat(turn.toBatch().calls())
                .hasSizeLessThan(5_000)
                .endsWith(new SchedulerCall.Io(new IoCall.CloseStream(ID)));
        assertThat(turn.toBatch().ioBytes()).isLessThan(IoCall.BATCH_BYTES_MAX);
        assertThat(subscribers.count()).isZero();
    }

    private String written() {
        return turn.toBatch().calls().stream()
                .map(call -> call instanceof SchedulerCall.Io(IoCall.WriteStream write)
                        ? write.data().toUtf8()
                        : "")
                .collect(Collectors.joining());
    }

    private static ServerSentEvent event(String id, String data) {
        return new ServerSentEvent(Role.DEFAULT, "t", id, data);
    }
}
