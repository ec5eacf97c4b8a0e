package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.workload.Turn;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.KindScheduler;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.WorkloadHistory;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ActionsAndVersionsTest {
    private static final String KIND = "/moorage/v1/workloads/note";
    private static final String ONE = KIND + "/a";
    private static final FieldTable TABLE = new FieldTable(
            "note",
            List.of(
                    Field.text("text", 300_000, "The text."),
                    Field.integer("instances", 0, 99, "The copies.").byDefault(1)));

    private final Map<String, ObjectNode> notes = new TreeMap<>();
    private final SchedulerHost host = new SchedulerHost(
            new SchedulerFactory() {
                @Override
                public SchedulerDescription describe() {
                    return KindScheduler.describeKind("note").withTenancy();
                }

                @Override
                public Scheduler create(Start start) {
                    return new Notes(start);
                }
            },
            1);

    @Test
    void shouldKeepARunThroughAFailoverUntilItsResultComes() {
        actAs("ann");
        put("a", "", "one");
        assertThat(act("print", "{'copies': 0}").status()).isEqualTo(422);
        assertThat(act("print", "").status()).isEqualTo(428);
        assertThat(act("print&confirm&dryRun", "").status()).isEqualTo(400);
        assertThat(runs()).isEmpty();

        assertThat(act("print&confirm", "").status()).isEqualTo(202);
        assertThat(act("print&confirm", "").status()).isEqualTo(409);
        assertThat(act("print&confirm&force", "{'copies': 3}").status()).isEqualTo(202);
        host.restart();
        assertThat(runs().findValuesAsText("message")).containsExactly("Printing 3.", "Run 2 replaced it.");

        act("collect", "");
        assertThat(runs().findValuesAsText("state")).containsExactly("SUCCEEDED", "SUCCEEDED", "FAILED");
        assertThat(runs().at("/1/message").asText()).isEqualTo("Printed.");
        assertThat(runs().at("/1/author").asText()).isEqualTo("ann");
        for (int i = 0; i < WorkloadHistory.RUNS_MAX; i++) {
            act("collect", "");
        }
        assertThat(runs()).hasSize(WorkloadHistory.RUNS_MAX);
    }

    @Test
    void shouldHideATenantsWorkloadAndItsEarlierVersionsFromOthers() {
        actAs("ann", "red");
        put("a", "", "red");
        act("collect", "");
        actAs("bob", "blue");
        for (var view : List.of("actions", "versions", "diff")) {
            assertThat(host.request("GET", ONE + "?view=" + view, "").status()).isEqualTo(404);
        }
        assertThat(act("collect", "").status()).isEqualTo(404);

        actAs("root");
        put("a", "'role': 'blue',", "common");
        assertThat(versions().findValuesAsText("author")).containsExactly("root", "ann");

        actAs("bob", "blue");
        assertThat(versions().toString()).doesNotContain("red", "ann");
        assertThat(runs()).isEmpty();
        assertThat(act("rollback", "{'to': 'v1'}").status()).isEqualTo(404);
    }

    @Test
    void shouldKeepTheCountInARollbackAndLetScalingDisplaceNoVersion() {
        put("a", "", "one");
        put("a", "", "two");
        for (int count = 2; count < 40; count++) {
            host.request("PATCH", ONE, "{'count': %d}".formatted(count));
        }
        assertThat(versions()).hasSize(3);

        act("rollback", "");

        assertThat(notes.get("a").path("text").asText()).isEqualTo("one");
        assertThat(notes.get("a").path("instances").asInt()).isEqualTo(39);
        assertThat(act("rollback", "{'to': 'v1'}").body().toUtf8()).contains("already has the configuration");
    }

    @Test
    void shouldKeepTheDefinitionOfAWorkloadThatIsOlderThanItsHistory() {
        notes.put("a", TABLE.begin("a").put("text", "old"));
        put("a", "", "new");

        assertThat(versions().findValuesAsText("text")).containsExactly("new", "old");
        assertThat(versions().get(1).has("at")).isFalse();
    }

    @Test
    void shouldDeleteTheRecordsOfAWorkloadThatEndedByItself() {
        put("a", "", "one");
        act("collect", "");
        notes.remove("a");

        put("b", "", "one");
        put("c", "", "one");

        assertThat(host.committed()).containsOnlyKeys("moorage.history:versions:b", "moorage.history:versions:c");
    }

    @Test
    void shouldLimitTheNumberAndTheBytesOfVersions() {
        for (int i = 0; i < 30; i++) {
            put("a", "", "text " + i);
        }
        assertThat(versions()).hasSize(WorkloadHistory.VERSIONS_MAX);
        put("a", "", "x".repeat(WorkloadHistory.WORKLOAD_BYTES_MAX));
        put("a", "", "small");
        assertThat(versions().at("/1/definition/text").asText()).isEqualTo("text 29");

        for (int id = 0; id < 45; id++) {
            for (int i = 0; i < 4; i++) {
                put("n" + id, "", Integer.toString(i).repeat(100_000));
            }
            if (id == 20) {
                host.restart();
            }
        }
        var sizes = host.committed().values().stream().mapToInt(Blob::length).summaryStatistics();
        assertThat(sizes.getMax()).isLessThanOrEqualTo(WorkloadHistory.WORKLOAD_BYTES_MAX);
        assertThat(sizes.getSum()).isBetween(WorkloadHistory.BYTES_MAX - 200_000L, (long) WorkloadHistory.BYTES_MAX);
        assertThat(versions()).hasSize(WorkloadHistory.VERSIONS_MAX);
    }

    private void put(String id, String fields, String text) {
        var response = host.request(
                "PUT", KIND, "{'moorage': 1, 'kind': 'note', 'id': '%s', %s 'text': '%s'}".formatted(id, fields, text));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
    }

    private Response act(String action, String arguments) {
        return host.request("POST", ONE + "?action=" + action, arguments);
    }

    private JsonNode runs() {
        return host.get(ONE + "?view=actions").path("runs");
    }

    private JsonNode versions() {
        return host.get(ONE + "?view=versions").path("versions");
    }

    private void actAs(String principal, String... roles) {
        host.actAs(new Requester(
                Optional.of(principal), Stream.of(roles).map(Role::new).toList(), LaunchPolicy.NONE, UserAcl.ANY));
    }

    /** A kind without tasks, whose definitions the test holds. */
    private final class Notes extends KindScheduler implements KindFormat {
        Notes(Start start) {
            super(start);
        }

        @Override
        public List<Action> actions() {
            return List.of(
                    Action.of(
                                    "print",
                                    "Print it.",
                                    (change, arguments) -> Action.Result.running(
                                            "Printing %d.".formatted(arguments.integer("copies"))))
                            .withParameters(
                                    Field.integer("copies", 1, 9, "The copies.").byDefault(1))
                            .withConfirmation("It uses paper."),
                    Action.of("collect", "Collect the print.", (change, arguments) -> {
                        reportAction(change.turn(), change.id(), "print", Action.Result.done("Printed."));
                        return Action.Result.done("Collected.");
                    }));
        }

        @Override
        public Collection<String> ids() {
            return notes.keySet();
        }

        @Override
        public Optional<Workload> find(Turn turn, String id) {
            return Optional.ofNullable(notes.get(id))
                    .map(note -> new Workload(id, new Role(note.path("role").asText("*")))
                            .scalableComponent("copies", 0, 0));
        }

        @Override
        public void scale(Change change, String component, int count) {
            notes.computeIfPresent(change.id(), (id, note) -> note.deepCopy().put("instances", count));
        }

        @Override
        public void remove(Change change) {
            notes.remove(change.id());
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
        public Prepared prepare(Change change, Values definition) {
            return new Prepared(definition.json(), () -> notes.put(change.id(), definition.json()));
        }

        @Override
        public Optional<Described> describe(Turn turn, String id) {
            return Optional.ofNullable(notes.get(id)).map(Described::new);
        }

        @Override
        protected void on(Turn turn, SchedulerEvent event) {}

        @Override
        protected void settle(Turn turn) {}
    }
}
