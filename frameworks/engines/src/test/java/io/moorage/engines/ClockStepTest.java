package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClockStepTest {
    private final SteppedFactory factory = new SteppedFactory();
    private final EngineHost engine = new EngineHost(factory);

    /** Tells the scheduler of a step of the clock, as a master does. */
    private static final class SteppedFactory implements SchedulerFactory {
        private final SchedulerFactory engines = new EnginesSchedulerFactory();
        Duration step = Duration.ZERO;

        @Override
        public SchedulerDescription describe() {
            return engines.describe();
        }

        @Override
        public Scheduler create(Start start) {
            return engines.create(start.withClockStep(step));
        }
    }

    @Test
    void shouldReportTheElapsedTimeOfAStartingTask() {
        engine.submit("");
        engine.host.settle(2);
        engine.host.advance(Duration.ofSeconds(30));

        stepForwardByADay();

        assertThat(engine.field("/message")).endsWith("(30 s)");
    }

    @Test
    void shouldKeepTheDelayAfterAFailure() {
        engine.submit("");
        engine.host.settle(2);
        engine.exit(engine.task("head-0"), 1);

        stepForwardByADay();

        engine.host.offer();
        assertThat(engine.names()).doesNotContain("head-0");
        engine.host.settle(3);
        assertThat(engine.names()).contains("head-0");
    }

    private void stepForwardByADay() {
        factory.step = Duration.ofDays(1);
        engine.host.outage(factory.step);
    }
}
