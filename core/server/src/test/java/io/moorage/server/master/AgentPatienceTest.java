package io.moorage.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentPatienceTest {
    /** Mesos takes no less than ten minutes for the first, and finds a dead host by its pings all the same. */
    @ParameterizedTest
    @CsvSource({"600, 75", "75, 75", "5, 5"})
    void shouldWaitForAnAgentThatIsAwayNoLongerThanForItsPings(int reregisterSeconds, int awaySeconds) {
        var patience = new AgentPatience(Duration.ofSeconds(reregisterSeconds), Duration.ofSeconds(15), 5);
        assertThat(patience.awayMax()).hasSeconds(awaySeconds);
    }
}
