package io.moorage.master;

import io.moorage.api.Filters;
import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** A framework that launches the named tasks on its first offer, and nothing after a restart. */
final class TaskLauncher {
    private final List<String> ids;
    private final AtomicBoolean launched = new AtomicBoolean();
    private final TestFramework framework =
            new TestFramework("launcher").answering(delivery -> respond(delivery.event()));

    TaskLauncher(String... ids) {
        this.ids = List.of(ids);
    }

    Map<String, TestFramework> plugins() {
        return Map.of("launcher", framework);
    }

    /** Registers the agent {@code host-1} and waits until the tasks run on it. */
    FakeAgent runOn(RunningMaster master) {
        var agent = FakeAgent.registered(master.port(), "host-1", Resources.of(4, 1024, 100));
        framework.awaitUpdates(TaskState.TASK_RUNNING, ids.toArray(String[]::new));
        return agent;
    }

    private Batch respond(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Offers offers && launched.compareAndSet(false, true)) {
            var offer = offers.offers().getFirst();
            var tasks = ids.stream()
                    .map(id -> TestFramework.task(id, offer.agentId(), Resources.of(0.1, 32, 0), "true"))
                    .toList();
            return Batch.of(new SchedulerCall.Accept(
                    List.of(offer.id()), List.of(new SchedulerCall.Launch(tasks)), Filters.DEFAULT));
        }
        return event instanceof SchedulerEvent.Update update ? TestFramework.acknowledge(update) : Batch.NOTHING;
    }
}
