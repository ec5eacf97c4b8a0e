package io.moorage.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.driver.InverseOfferDriver;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.mesos.Protos.FrameworkID;
import org.apache.mesos.Protos.MasterInfo;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.Resource;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.Protos.Value;
import org.junit.jupiter.api.BeforeEach;

/** An {@link ExecutorScheduler} between a fake driver and a fake application that record its effects. */
abstract class SchedulerFixture {
    final List<String> effects = new ArrayList<>();
    final List<TaskInfo> launched = new ArrayList<>();
    Instant now = Instant.EPOCH;
    ExecutorScheduler scheduler;
    final Activity activity = new Activity(1, () -> now);
    final Set<String> withData = new HashSet<>();
    final List<Integer> requests = new ArrayList<>();
    final InverseOfferDriver driver = (InverseOfferDriver) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {InverseOfferDriver.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("requestResources")) {
                    requests.add(((List<?>) arguments[0]).size());
                } else {
                    effects.add(method.getName());
                }
                if (method.getName().equals("launchTasks")) {
                    ((List<?>) arguments[1]).forEach(task -> launched.add((TaskInfo) task));
                }
                return Status.DRIVER_RUNNING;
            });

    @BeforeEach
    void register() {
        register(false, 0);
    }

    void register(boolean revocable, int minimum) {
        var pool = new ExecutorPool(Optional.empty(), revocable, () -> now);
        scheduler = new ExecutorScheduler(
                pool, new Handover(pool, activity, minimum, () -> now), Map.of("cpus", 1L), new FakeApplication());
        scheduler.resize(driver, 1);
        scheduler.registered(driver, FrameworkID.newBuilder().setValue("f").build(), MasterInfo.getDefaultInstance());
    }

    void launchOn(String agent) {
        scheduler.resourceOffers(driver, List.of(offer(agent, cpus(1))));
        effects.clear();
    }

    void report(int executor, TaskState state) {
        scheduler.statusUpdate(
                driver,
                TaskStatus.newBuilder()
                        .setTaskId(launched.get(executor).getTaskId())
                        .setState(state)
                        .build());
    }

    void expect(String... expected) {
        assertThat(effects).containsExactly(expected);
        effects.clear();
    }

    static Offer offer(String agent, Resource... resources) {
        return Offer.newBuilder()
                .setSlaveId(SlaveID.newBuilder().setValue(agent))
                .setHostname(agent)
                .addAllResources(List.of(resources))
                .buildPartial();
    }

    static Resource revocableCpus(double amount) {
        return cpus(amount).toBuilder()
                .setRevocable(Resource.RevocableInfo.getDefaultInstance())
                .build();
    }

    static Resource cpus(double amount) {
        return Resource.newBuilder()
                .setName("cpus")
                .setType(Value.Type.SCALAR)
                .setScalar(Value.Scalar.newBuilder().setValue(amount))
                .build();
    }

    private final class FakeApplication implements Application {
        @Override
        public void registered(String frameworkId) {}

        @Override
        public boolean excludes(String hostname) {
            return hostname.equals("excluded");
        }

        @Override
        public TaskInfo.Builder task(String executorId, Offer offer) {
            return TaskInfo.newBuilder().setName(executorId);
        }

        @Override
        public Set<String> executorsWithData() {
            return withData;
        }

        @Override
        public void retire(String executorId, boolean idle) {
            effects.add((idle ? "stop " : "decommission ") + executorId);
        }

        @Override
        public void evacuate(String executorId) {
            effects.add("evacuate " + executorId);
        }

        @Override
        public void executorExited(String executorId, boolean failed, String reason) {
            effects.add("exited " + executorId);
        }

        @Override
        public void fail(String message) {
            effects.add("fail");
        }
    }
}
