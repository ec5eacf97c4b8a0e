package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.HealthCheck;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskState;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.workload.Turn;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.gang.Member;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.KindScheduler;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import io.moorage.workload.supervisor.GangSupervisor;
import io.moorage.workload.supervisor.MemberPort;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a kind gets from {@link GangSupervisor}: a port, a health check, a pause and the replacement of one task. */
class SupervisedKindTest {
    private static final String KIND = "/moorage/v1/workloads/cache";
    private static final String ONE = KIND + "/a";
    private static final FieldTable TABLE = new FieldTable("cache", Field.merge(TaskFields.ALL, MemberPort.FIELDS));

    private final SchedulerHost host = new SchedulerHost(
            new SchedulerFactory() {
                @Override
                public SchedulerDescription describe() {
                    return KindScheduler.describeServingKind("cache");
                }

                @Override
                public Scheduler create(Start start) {
                    return new Caches(start, describe().framework());
                }
            },
            1);

    SupervisedKindTest() {
        host.allowHeldOffers();
        host.addAgent("a", 4);
    }

    @Test
    void shouldPublishOnlyAHealthyTaskAlsoAfterAFailover() {
        put("'command': 'serve', 'port': 6379, 'health': '/ready'");
        int port = Integer.parseInt(task().command().environment().get("PORT"));
        assertThat(task().healthCheck().map(HealthCheck::probe)).contains(new HealthCheck.Http("http", port, "/ready"));
        reportHealth(false);
        assertThat(published().addresses()).isEmpty();
        assertThat(host.get(ONE).path("state").asText()).isEqualTo("STARTING");

        reportHealth(true);
        host.restartQuietly();

        assertThat(published().stablePorts()).containsExactly(6379);
        assertThat(published().addresses()).map(ServiceAddresses.Address::port).containsExactly(port);
        assertThat(host.get(ONE).path("state").asText()).isEqualTo("READY");
        assertThat(host.get(ONE).at("/endpoints/0/address").asText()).isEqualTo("a.moorage:6379");

        host.request("POST", ONE + "?action=kill", "");
        assertThat(published().addresses()).isEmpty();
        host.request("DELETE", ONE, "");
        assertThat(host.addresses()).isEmpty();
    }

    @Test
    void shouldCheckThePortByDefaultAndRejectACheckThatCannotRun() {
        Map.of(
                        "'health': '/ready'", "Needs 'port'",
                        "'routes': 'example.org'", "Needs 'port'",
                        "'port': 80, 'routes': 'https://example.org'", "Must be a host name",
                        "'port': 80, 'proxy': {'allow': '10.0.0.0/8'}", "no effect without 'routes'",
                        "'idle': '1m'", "Needs 'port'",
                        "'port': 80, 'health': 'ready'", "Must start with",
                        "'port': 80, 'health': {'port': 'admin'}", "only port",
                        "'port': 80, 'health': {'path': '/', 'command': 'true'}", "Cannot be combined")
                .forEach((fields, error) -> assertThat(
                                put("'command': 'serve', " + fields).body().toUtf8())
                        .contains(error));

        put("'command': 'serve', 'port': 80");
        assertThat(task().healthCheck().orElseThrow().probe()).isInstanceOf(HealthCheck.Tcp.class);
        put("'command': 'serve'");
        assertThat(task().healthCheck()).isEmpty();
        assertThat(host.addresses()).isEmpty();
    }

    @Test
    void shouldRouteOnlyToAHealthyTask() {
        put("'command': 'serve', 'port': 80, 'routes': 'Example.org/api/'");
        var port = task().command().environment().get("PORT");
        assertThat(TaskSettings.of(task()).routedPort()).contains(Integer.valueOf(port));
        reportHealth(false);
        assertThat(routed().addresses()).isEmpty();

        reportHealth(true);
        host.restartQuietly();

        assertThat(routed().routes()).containsExactly(new RoutedWorkload.Route("example.org", "/api", ""));
        assertThat(routed().addresses()).map(ServiceAddresses.Address::port).containsExactly(Integer.valueOf(port));
        host.request("DELETE", ONE, "");
        assertThat(host.routes()).isEmpty();
    }

    @Test
    void shouldSleepThroughAFailoverUntilAConnectionToItsNameWakesIt() {
        put("'command': 'serve', 'port': 80, 'idle': '1m'");
        reportHealth(true);
        var agent = task().agentId();
        var waiting = new ServiceConnections("/a", 0, 1, 1, 1, List.of());
        host.settle(40);
        host.countConnections(agent, waiting);
        host.settle(40);
        assertThat(host.live()).as("40 s after a connection").hasSize(1);

        host.settle(40);
        host.restart();
        host.settle(5);
        assertThat(host.live()).isEmpty();
        assertThat(host.get(ONE).path("state").asText()).isEqualTo("READY");
        assertThat(host.get(KIND + "?view=rows&id=a").at("/workloads/0/desired").asInt(-1))
                .isZero();

        host.countConnections(agent, waiting);
        host.settle(5);
        reportHealth(true);
        assertThat(published().addresses()).hasSize(1);
    }

    @Test
    void shouldDeferAnUpdateUntilThePauseEnds() {
        put("'command': 'one'");
        host.request("POST", ONE + "?action=pause", "");
        put("'command': 'two'");
        host.restart();
        host.settle(5);
        assertThat(task().command().value()).isEqualTo("one");

        host.request("POST", ONE + "?action=resume", "");
        host.settle(5);
        assertThat(task().command().value()).isEqualTo("two");
    }

    @Test
    void shouldReplaceOnlyATaskOfTheWorkload() {
        put("'command': 'serve'");
        var before = task().taskId();
        assertThat(host.request("POST", ONE + "?replace=other", "").status()).isEqualTo(404);

        host.request("POST", ONE + "?replace=" + before.value(), "");
        host.settle(5);

        assertThat(task().taskId()).isNotEqualTo(before);
    }

    @Test
    void shouldConfineANewWorkloadOfTheDefaultRoleAndKeepThat() {
        host.actAs(Requester.UNRESTRICTED.confiningDefaultRole(true));
        put("'command': 'serve'");
        host.restartQuietly();

        host.actAs(Requester.UNRESTRICTED);
        put("'command': 'update'");

        assertThat(task().command().value()).isEqualTo("update");
        assertThat(task().command().user()).contains(RoleUser.DEFAULT);
    }

    private Response put(String fields) {
        var response = host.request("PUT", KIND, "{'moorage': 1, 'kind': 'cache', 'id': 'a', %s}".formatted(fields));
        host.settle(5);
        return response;
    }

    private TaskInfo task() {
        assertThat(host.live()).hasSize(1);
        return host.live().getFirst().info();
    }

    private void reportHealth(boolean healthy) {
        host.update(task().taskId(), TaskState.TASK_RUNNING, Optional.of(healthy), Optional.empty());
    }

    private RoutedWorkload.Port routed() {
        return host.routes().get("cache:a").ports().getFirst();
    }

    private ServiceAddresses.Port published() {
        return host.addresses().get("/a").ports().getFirst();
    }

    private static final class Caches extends KindScheduler implements KindFormat {
        private final StateStore store;
        private final StateTable<Stored> caches;
        private final GangSupervisor supervisor;

        record Stored(ObjectNode definition) {}

        Caches(Start start, FrameworkInfo framework) {
            super(start);
            store = new StateStore(start.state());
            caches = store.table("caches", Stored.class);
            supervisor = new GangSupervisor(framework, store, task -> Map.of());
            caches.all().forEach((id, stored) -> want(id, TABLE.read(stored.definition())));
        }

        private void want(String id, Values definition) {
            supervisor.want(id, List.of(new Member("main", 0, TaskFields.read(definition, name -> false), 0)));
            supervisor.serve(id, "main", MemberPort.read(definition));
        }

        @Override
        public Prepared prepare(Change change, Values definition) {
            var json = TABLE.begin(change.id());
            TaskFields.write(json, change.admit(TaskFields.read(definition, name -> false)), lost -> {});
            MemberPort.read(definition, change).write(json);
            return new Prepared(json, () -> {
                supervisor.restart(change.turn(), change.id());
                caches.put(change.id(), new Stored(json));
                want(change.id(), TABLE.read(json));
            });
        }

        @Override
        public void remove(Change change) {
            caches.remove(change.id());
            supervisor.remove(change.turn(), change.id(), false);
        }

        @Override
        public Collection<String> ids() {
            return caches.all().keySet();
        }

        @Override
        public Optional<Workload> find(Turn turn, String id) {
            return caches.get(id)
                    .map(any ->
                            supervisor.report(id, Role.DEFAULT).component("main", supervisor.running(id, "main"), 1));
        }

        @Override
        public Optional<KindFormat> format() {
            return Optional.of(this);
        }

        @Override
        public List<FieldTable> tables() {
            return List.of(TABLE);
        }

        @Override
        public Optional<Described> describe(Turn turn, String id) {
            return caches.get(id).map(stored -> new Described(stored.definition()));
        }

        @Override
        protected void on(Turn turn, SchedulerEvent event) {
            supervisor.on(turn, event);
        }

        @Override
        protected void settle(Turn turn) {
            supervisor.settle(turn);
            store.flush(turn);
        }
    }
}
