package io.moorage.master.zipped;

import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.pf4j.Extension;

/** Misbehaves in the way that a request's path names, and otherwise reports its heap limit in MiB. */
@Extension
public final class BurningPlugin implements SchedulerFactory {
    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe("burning", List.of("/burning"));
    }

    @Override
    public Scheduler create(Start start) {
        return new Burning();
    }

    private static final class Burning extends TurnScheduler {
        private final List<byte[]> leaked = new ArrayList<>();

        @Override
        protected Response answer(Turn turn, Request request) {
            while (request.path().endsWith("/leak")) {
                leaked.add(new byte[1024 * 1024]);
            }
            while (request.path().endsWith("/spin")) {
                Thread.onSpinWait();
            }
            if (request.path().endsWith("/block")) {
                new Semaphore(0).acquireUninterruptibly();
            }
            if (request.path().endsWith("/throw")) {
                throw new IllegalStateException("on purpose, after %d leaks".formatted(leaked.size()));
            }
            return Answer.text(200, Long.toString(Runtime.getRuntime().maxMemory() >> 20));
        }

        @Override
        protected Response failure() {
            return Answer.empty(500);
        }

        @Override
        protected void on(Turn turn, SchedulerEvent event) {}

        @Override
        protected void settle(Turn turn) {}
    }
}
