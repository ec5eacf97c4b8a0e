package io.moorage.engine.machines;

import static io.moorage.engine.machines.Surveyor.template;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import io.moorage.engine.sharing.status.NextStep;
import io.moorage.engine.sharing.status.SharingStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** If the victims of a preemption would run again on a rented machine, that machine is rented for the waiting work. */
class RentOrPreemptTest {
    private static final MachineTemplate SMALL = template("small", 4);

    private final Pool pool = new Pool(1, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(5)));
    private final Surveyor pools = new Surveyor(pool.scene());
    private final Team web = pool.team("web");

    @BeforeEach
    void fill() {
        pool.priority("spark", 0, true);
        pool.team("spark").submit("workers", 1, 4);
        pool.run(1);
        web.submit("job", 1, 1);
        pool.run(1);
    }

    private void report(boolean starting) {
        pools.framework()
                .call(new SchedulerCall.ReportSupply(
                        List.of(new SupplyNote(web.framework().id(), "job", starting, "Note."))));
    }

    private SharingStatus status() {
        return pool.scene().leadership().sharing();
    }

    @Test
    void shouldWaitForAMachineThatIsStartingButNotForever() {
        assertThat(pools.shortages(SMALL)).containsExactly("job: 1 on [small]");
        report(true);

        pool.run(170);
        assertThat(status().counts().tasksPreempted()).isZero();
        assertThat(status().preemptionsDue().values()).singleElement().matches(NextStep::forMachine);

        pool.run(20);
        assertThat(web.cpus()).isEqualTo(1);
    }

    @Test
    void shouldPreemptAsSoonAsThePoolCannotRent() {
        pools.survey(SMALL);
        report(true);
        pool.run(30);

        report(false);
        pool.run(1);

        assertThat(web.cpus()).isEqualTo(1);
    }

    @Test
    void shouldPreemptOnTimeIfNoMachineFitsAndAnnounceIt() {
        pools.survey(template("tiny", 0.5));
        pool.run(1);
        var due = status().preemptionsDue().values().iterator().next();
        assertThat(due).isEqualTo(new NextStep(due.at(), 1, false));

        pool.run(Duration.between(pool.scene().now(), due.at()).toMillis() / 1000.0 - 0.3);
        assertThat(status().counts().tasksPreempted()).isZero();
        pool.run(0.6);
        assertThat(status().counts().tasksPreempted()).isEqualTo(1);
    }

    @Test
    void shouldChangeNothingInASurvey() {
        var before = status();
        var state = pool.scene().state();

        pools.survey(SMALL);

        assertThat(status()).isEqualTo(before);
        assertThat(pool.scene().state()).isEqualTo(state);
    }
}
