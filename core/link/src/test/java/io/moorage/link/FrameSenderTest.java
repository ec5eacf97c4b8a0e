package io.moorage.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FrameSenderTest implements FrameSender.Port<ToAgent> {
    private static final byte[] FULL_WINDOW = new byte[FrameSender.WINDOW_BYTES];
    private static final ToAgent OVERSIZED = new ToAgent.Ping(-1, List.of());

    private final FrameSender<ToAgent> sender = new FrameSender<>(this, record -> FULL_WINDOW.length);
    private final List<ToAgent> encoded = new ArrayList<>();
    private final ArrayDeque<Runnable> unsent = new ArrayDeque<>();

    @Test
    void shouldSendABurstOfLaunchesInOrderAsTheSocketDrains() {
        var launches = LongStream.range(0, 100)
                .<ToAgent>mapToObj(FrameSenderTest::launch)
                .toList();

        assertThat(launches.stream().allMatch(sender::send)).isTrue();

        assertThat(encoded).hasSize(1);
        drain();
        assertThat(encoded).isEqualTo(launches);
    }

    @Test
    void shouldSendTheReplacementsOfAnOversizedMessageInItsPlace() {
        List.of(launch(0), OVERSIZED, launch(3)).forEach(sender::send);

        drain();

        assertThat(encoded).containsExactly(launch(0), launch(1), launch(2), launch(3));
    }

    @Test
    void shouldReportAPeerThatDoesNotRead() {
        long fitting = 1 + FrameSender.WAITING_BYTES_MAX / FULL_WINDOW.length;
        assertThat(LongStream.range(0, fitting).allMatch(i -> sender.send(new ToAgent.Ping(i, List.of()))))
                .isTrue();
        assertThat(sender.send(new ToAgent.Ping(0, List.of()))).isFalse();

        sender.clear();

        assertThat(LongStream.range(0, FrameSender.WAITING_MESSAGES_MAX).allMatch(i -> sender.send(launch(i))))
                .isTrue();
        assertThat(sender.send(launch(0))).isFalse();
    }

    private static ToAgent launch(long number) {
        return new ToAgent.Launch(new FrameworkId("f"), number, List.of(), LaunchTerms.UNSTATED, List.of());
    }

    private void drain() {
        while (!unsent.isEmpty()) {
            unsent.remove().run();
        }
    }

    @Override
    public Optional<byte[]> encode(ToAgent message) {
        if (message.equals(OVERSIZED)) {
            return Optional.empty();
        }
        encoded.add(message);
        return Optional.of(FULL_WINDOW);
    }

    @Override
    public void write(byte[] frame, Runnable done) {
        unsent.add(done);
    }

    @Override
    public List<ToAgent> replace(ToAgent message) {
        return List.of(launch(1), launch(2));
    }
}
