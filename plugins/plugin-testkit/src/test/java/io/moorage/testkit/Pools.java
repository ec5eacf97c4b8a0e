package io.moorage.testkit;

import io.moorage.api.Role;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindScheduler;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.stream.EventSubscribers;
import io.moorage.workload.stream.ServerSentEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A kind without tasks. It calls a webhook for each new pool and streams the result. */
final class Pools implements SchedulerFactory {
    static final String PATH = "/moorage/v1/workloads/pool";

    @Override
    public SchedulerDescription describe() {
        return TurnScheduler.describe("pools", List.of("/events"))
                .withKinds("pool")
                .withTenancy();
    }

    @Override
    public Scheduler create(Start start) {
        return new PoolScheduler();
    }

    private static final class PoolScheduler extends KindScheduler {
        private final Map<String, Workload> pools = new TreeMap<>();
        private final EventSubscribers subscribers = new EventSubscribers();

        @Override
        public Collection<String> ids() {
            return pools.keySet();
        }

        @Override
        public Optional<Workload> find(Turn turn, String id) {
            return Optional.ofNullable(pools.get(id));
        }

        @Override
        public Runnable prepare(Change change, Cursor definition) {
            int workers = definition.integer("workers", 0, 0, 10);
            return () -> {
                scale(change, "worker", workers);
                change.turn().io(IoCall.SendHttp.get(change.id(), "http://hook.test/" + change.id()));
                subscribers.publish(change.turn(), new ServerSentEvent(change.role(), "created", "", change.id()));
            };
        }

        @Override
        public void scale(Change change, String component, int count) {
            pools.put(
                    change.id(),
                    new Workload(change.id(), change.role())
                            .component("head", 1, 1)
                            .scalableComponent(component, 0, count));
        }

        @Override
        public void remove(Change change) {
            pools.remove(change.id());
        }

        @Override
        protected boolean takeRequest(Turn turn, SchedulerEvent.Requested requested) {
            if (!requested.request().path().equals("/events")) {
                return false;
            }
            subscribers.subscribe(turn, requested);
            return true;
        }

        @Override
        protected void onIoEvent(Turn turn, IoEvent event) {
            subscribers.on(event);
            var data = event instanceof IoEvent.HttpResponded done
                    ? done.response().body().toUtf8()
                    : event.toString();
            subscribers.publish(turn, new ServerSentEvent(Role.DEFAULT, "io", "", data));
        }

        @Override
        protected void on(Turn turn, SchedulerEvent event) {}

        @Override
        protected void settle(Turn turn) {
            turn.io(new IoCall.PublishMetrics(
                    List.of(Metric.gauge("subscribers", "Open streams.", subscribers.count()))));
        }
    }
}
