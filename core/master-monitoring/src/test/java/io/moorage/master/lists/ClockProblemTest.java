package io.moorage.master.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.master.peers.ClockOffset;
import io.moorage.master.peers.MasterAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockProblemTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"59,0,0", "-59,0,0", "60,0,60", "-60,0,-60", "60,100,60", "-100,100,0", "-1,100,0", "-200,100,-100"})
    void shouldNotTakeASlowResponseForAWrongClock(long ahead, long roundTrip, long reported) {
        var offset = ClockOffset.of(NOW.plusSeconds(ahead).toEpochMilli(), NOW, Duration.ofSeconds(roundTrip));

        assertThat(offset.orElse(Duration.ZERO)).hasSeconds(reported);
    }

    @Test
    void shouldListStandbysFirstInOneProblem() {
        var standbys = Map.of(new MasterAddress("m", 5050), Duration.ofMinutes(2));
        var agents = IntStream.range(0, 7)
                .boxed()
                .collect(Collectors.toMap(number -> new AgentId("A" + number), number -> Duration.ofHours(-1)));

        var few = new ClockProblem(() -> standbys, Map::of).find(AgentId::value).orElseThrow();
        var many = new ClockProblem(() -> standbys, () -> agents)
                .find(AgentId::value)
                .orElseThrow();

        assertThat(many.message())
                .contains("master m:5050 is 120 s ahead, agent 'A0' is 3600 s behind", "and 3 more differ");
        assertThat(many.alertKey()).isNotEmpty().isEqualTo(few.alertKey());
        assertThat(new ClockProblem(Map::of, Map::of).find(AgentId::value)).isEmpty();
    }
}
