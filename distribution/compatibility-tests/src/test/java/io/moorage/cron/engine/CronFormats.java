package io.moorage.cron.engine;

import io.moorage.api.TaskId;
import io.moorage.compatibility.Format;
import io.moorage.cron.engine.Waves.Wave;
import io.moorage.cron.model.JobDefinition;
import java.util.List;

/** The stored state of the cron framework. */
public final class CronFormats {
    private CronFormats() {}

    public static List<Format<?>> all() {
        return List.of(
                Format.json("cron-job", JobDefinition.class, StateCodec::write, StateCodec::readJob)
                        .withJsonExamples(),
                Format.json("cron-progress", Progress.class, StateCodec::write, StateCodec::readProgress),
                Format.json("cron-run", Run.class, StateCodec::write, StateCodec::readRun),
                Format.json("cron-wave", Wave.class, StateCodec::write, StateCodec::readWave),
                Format.json(
                        "cron-instance",
                        Instance.class,
                        StateCodec::write,
                        json -> StateCodec.readInstance(new TaskId("ct.1000.1.job.m"), json)),
                Format.json(
                        "cron-history",
                        HistoryEntry.class,
                        entry -> StateCodec.write(entry, 7),
                        StateCodec::readEntry));
    }
}
