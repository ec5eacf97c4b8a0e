package io.moorage.master.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RegistrationQueueTest {
    @Test
    void shouldBeginInOrderAsPlacesBecomeFreeAndSkipSessionsThatHaveLeft() {
        var queue = new RegistrationQueue(2);
        var begun = new ArrayList<Long>();
        LongStream.rangeClosed(1, 5).forEach(session -> queue.enter(session, () -> begun.add(session)));
        assertThat(begun).containsExactly(1L, 2L);

        queue.leave(3);
        assertThat(begun).containsExactly(1L, 2L);

        queue.leave(1);
        queue.leave(1);
        assertThat(begun).containsExactly(1L, 2L, 4L);
    }
}
