package io.moorage.cron.engine;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.moorage.cron.model.JobName;
import io.moorage.framework.state.Required;
import io.moorage.workload.Turn;
import io.moorage.workload.state.StateWriter;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The records of runs that wait since their slot: what one turn decides of one time is one record for many jobs, however many are
 * due. A run that is launched is taken out of its record.
 */
final class Waves {
    /** Of one record: it is written again for each turn that launches some of them. */
    static final int RUNS_MAX = 200;

    private final StateWriter writer;
    private final Map<String, Wave> waves = new HashMap<>();
    private Optional<Wave> open = Optional.empty();

    /**
     * One record.
     *
     * @param mark of all its runs, and of no other's of that time
     * @param jobs whose runs wait; changes
     */
    record Wave(
            Instant due,
            String mark,
            Instant decidedAt,

            @Required @JsonDeserialize(as = LinkedHashSet.class)
            Set<JobName> jobs) {
        Run run(JobName job) {
            return Run.ofSlot(job, due, mark, decidedAt);
        }

        private String key() {
            return StateKey.wave(due, mark);
        }

        private boolean takes(Instant slot, Instant now) {
            return jobs.size() < RUNS_MAX && due.equals(slot) && decidedAt.equals(now);
        }
    }

    Waves(StateWriter writer) {
        this.writer = writer;
    }

    Run add(Turn turn, JobName job, Instant due) {
        var wave = open.filter(last -> last.takes(due, turn.now())).orElseGet(() -> begin(turn, due));
        open = Optional.of(wave);
        wave.jobs().add(job);
        waves.put(wave.key(), wave);
        write(wave);
        return wave.run(job);
    }

    private Wave begin(Turn turn, Instant due) {
        var mark = turn.entropy().hex();
        while (waves.containsKey(StateKey.wave(due, mark))) {
            mark = turn.entropy().hex();
        }
        return new Wave(due, mark, turn.now(), new LinkedHashSet<>());
    }

    void restore(Wave wave) {
        waves.put(wave.key(), wave);
    }

    /** False if the run has a record of its own. */
    boolean remove(Run run) {
        var wave = waves.get(StateKey.wave(run.due(), run.mark()));
        if (wave == null || !wave.jobs().remove(run.job())) {
            return false;
        }
        if (wave.jobs().isEmpty()) {
            waves.remove(wave.key());
        }
        write(wave);
        return true;
    }

    private void write(Wave wave) {
        if (wave.jobs().isEmpty()) {
            writer.delete(wave.key());
        } else {
            writer.put(wave.key(), () -> StateCodec.write(wave));
        }
    }
}
