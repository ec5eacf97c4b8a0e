package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.moorage.agent.runtime.isolation.DockerIdleParent.OutOfMemoryCounts;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdlePriorityTest {
    @Test
    void shouldReportEnginesWhoseCgroupsAreOutOfReach() {
        var info = JsonNodeFactory.instance.objectNode().put("KernelVersion", "6.1");

        assertThat(IdlePriority.problem(info, true, "6.1")).isEmpty();
        assertThat(IdlePriority.problem(info, false, "6.1").orElseThrow()).contains("another host");
        assertThat(IdlePriority.problem(info, true, "6.8").orElseThrow()).contains("another host");
        assertThat(IdlePriority.problem(info.path("denied"), true, "6.1").orElseThrow())
                .contains("/info");
        info.putArray("SecurityOptions").add("name=rootless");
        assertThat(IdlePriority.problem(info, true, "6.1").orElseThrow()).contains("rootless");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # exit code, the engine's OOM flag, new kills, new events at a limit (version 2), evicted
            137, false, 1,  , true
            137, true,  1,  , false
            137, false, 0,  , false
            1,   false, 1,  , false
            137, true,  1, 0, true
            137, true,  1, 1, false
            """)
    void shouldTellTheHostsShortageFromTheContainersOwn(
            int code, boolean flag, long kills, Long atLimit, boolean evicted) {
        var before = new OutOfMemoryCounts(7, Optional.ofNullable(atLimit).map(events -> 3L));
        var after =
                new OutOfMemoryCounts(7 + kills, Optional.ofNullable(atLimit).map(events -> 3 + events));

        assertThat(IdlePriority.evictedByKernel(new EngineState.Ended(code, flag), before, after))
                .isEqualTo(evicted);
    }
}
