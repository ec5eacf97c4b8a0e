package io.moorage.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.Devices;
import io.moorage.api.ExecutorId;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import io.moorage.api.VolumeSupport;
import io.moorage.wire.Recordings.Recorded;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What our own types say, against what Mesos said. */
class TypedMessagesTest {
    private static final int AGENT_PORT = 15051;
    private static final MessageSchema RESOURCE = Schema.mesosV1().message("Resource");
    private final WireCodec codec = new WireCodec(WireLimits.DEFAULT);

    static Stream<Recorded> offers() {
        return Recordings.events()
                .filter(event ->
                        event.encoding() == Encoding.JSON && event.text().contains("\"OFFERS\""));
    }

    @ParameterizedTest
    @MethodSource("offers")
    void shouldWriteOffersAsMesos(Recorded event) throws Exception {
        // given
        var offers = codec.decode(Encoding.JSON, event.body(), Recordings.EVENT)
                .message("offers")
                .orElseThrow()
                .messages("offers");

        // when
        var ours = new ArrayList<Message>();
        for (var recorded : offers) {
            var role = recorded.message("allocation_info")
                    .flatMap(info -> info.text("role"))
                    .map(Role::new);
            boolean refined = recorded.messages("resources").stream().noneMatch(resource -> resource.has("role"));
            var offer = offer(recorded, role.orElse(Role.DEFAULT));
            ours.add(OfferMessages.write(offer, new ResourceMessages.Form(role, refined), AGENT_PORT));
        }

        // then
        event.requireSame("offers", offers.toString(), ours.toString());
    }

    private static Offer offer(Message recorded, Role role) throws WireException {
        return new Offer(
                new OfferId(value(recorded, "id")),
                new FrameworkId(value(recorded, "framework_id")),
                new AgentId(value(recorded, "agent_id")),
                recorded.text("hostname").orElseThrow(),
                "127.0.0.1",
                role,
                ResourceMessages.read(recorded.messages("resources")),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                recorded.messages("executor_ids").stream()
                        .map(id -> new ExecutorId(id.text("value").orElseThrow()))
                        .toList(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Optional.empty(),
                Devices.NONE,
                VolumeSupport.NONE,
                List.of());
    }

    private static String value(Message message, String field) {
        return message.message(field).flatMap(id -> id.text("value")).orElseThrow();
    }

    @Test
    void shouldWriteStatusesAsMesos() throws Exception {
        // given
        var recorded = Recordings.events()
                .filter(event -> event.text().contains("\"nope1\""))
                .findFirst()
                .orElseThrow();
        var expected = codec.decode(Encoding.JSON, recorded.body(), Recordings.EVENT)
                .message("update")
                .flatMap(update -> update.message("status"))
                .orElseThrow();
        var status = new TaskStatus(
                new TaskId("nope1"),
                TaskState.TASK_GONE,
                StatusSource.MASTER,
                Optional.of(StatusReason.RECONCILIATION),
                "Reconciliation: Task is unknown to the agent",
                Optional.of(new AgentId(value(expected, "agent_id"))),
                Instant.ofEpochSecond(1795347530, 816_803_000),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        // when
        var ours = StatusMessages.write(status);

        // then
        assertThat(ours.toString()).isEqualTo(expected.toString());
    }

    @Test
    void shouldSayWhatChecksFoundAsMesos() {
        assertThat(Stream.of(
                                new CheckStatus.Command(Optional.of(0)),
                                new CheckStatus.Command(Optional.empty()),
                                new CheckStatus.Http(Optional.of(503)),
                                new CheckStatus.Tcp(Optional.of(false)))
                        .map(TypedMessagesTest::found)
                        .map(status -> StatusMessages.write(status)
                                .message("check_status")
                                .orElseThrow()
                                .toString()))
                .containsExactly(
                        "{\"type\":\"COMMAND\",\"command\":{\"exit_code\":0}}",
                        "{\"type\":\"COMMAND\",\"command\":{}}",
                        "{\"type\":\"HTTP\",\"http\":{\"status_code\":503}}",
                        "{\"type\":\"TCP\",\"tcp\":{\"succeeded\":false}}");
    }

    private static TaskStatus found(CheckStatus check) {
        return new TaskStatus(
                new TaskId("t"),
                TaskState.TASK_RUNNING,
                StatusSource.EXECUTOR,
                Optional.of(StatusReason.TASK_CHECK_STATUS_UPDATED),
                "",
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(check));
    }

    @Test
    void shouldSayWhereAContainerIsReachedAsMesos() throws Exception {
        // given
        var recorded = Recordings.events()
                .filter(event -> event.text().contains("\"executor_pid\""))
                .findFirst()
                .orElseThrow();
        var expected = codec.decode(Encoding.JSON, recorded.body(), Recordings.EVENT)
                .message("update")
                .flatMap(update -> update.message("status"))
                .flatMap(status -> status.message("container_status"))
                .orElseThrow();

        // when
        var ours = ContainerMessages.write(new ContainerStatus(
                new ContainerId(value(expected, "container_id")),
                "127.0.0.1",
                expected.number("executor_pid").orElseThrow()));

        // then
        assertThat(ours.toString()).isEqualTo(expected.toString());
    }

    @Test
    void shouldKeepAllThatATaskSaysOfHowItIsFound() throws Exception {
        // given
        var text =
                "{\"visibility\":\"EXTERNAL\",\"name\":\"svc\",\"environment\":\"prod\",\"location\":\"here\",\"version\":\"2\","
                        + "\"ports\":{\"ports\":[{\"number\":80,\"name\":\"http\",\"protocol\":\"tcp\",\"visibility\":\"CLUSTER\","
                        + "\"labels\":{\"labels\":[{\"key\":\"vip\",\"value\":\"a:80\"}]}},{\"number\":81}]},"
                        + "\"labels\":{\"labels\":[{\"key\":\"k\",\"value\":\"v\"}]}}";

        // when
        var message = codec.decode(
                Encoding.JSON,
                text.getBytes(StandardCharsets.UTF_8),
                Schema.mesosV1().message("DiscoveryInfo"));

        // then
        assertThat(DiscoveryMessages.write(DiscoveryMessages.read(message)).toString())
                .isEqualTo(text);
    }

    @Test
    void shouldNameEveryStateSourceAndReasonAsMesos() {
        // given
        var schema = Schema.mesosV1().message("TaskStatus");
        var status = Message.builder(schema);

        // when, then: a name that the schema does not have throws
        for (var state : TaskState.values()) {
            status.set("state", state.name());
        }
        for (var source : StatusSource.values()) {
            status.set("source", "SOURCE_" + source);
        }
        for (var reason : StatusReason.values()) {
            status.set("reason", "REASON_" + reason);
        }
        assertThatThrownBy(() -> status.set("state", "TASK_ASLEEP")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldSaySinceWhenAnAgentIsUnreachable() {
        // given
        var away = new KnownAgent(5051, Optional.of(Instant.ofEpochSecond(1_467_331_200)));
        var running = status(TaskState.TASK_RUNNING, StatusSource.EXECUTOR);

        // when, then
        for (var state : List.of(TaskState.TASK_UNREACHABLE, TaskState.TASK_LOST)) {
            assertThat(StatusMessages.write(status(state, StatusSource.MASTER), away)
                            .toString())
                    .contains("\"unreachable_time\":{\"nanoseconds\":1467331200000000000}");
        }
        assertThat(StatusMessages.write(status(TaskState.TASK_UNREACHABLE, StatusSource.MASTER), KnownAgent.UNKNOWN)
                        .has("unreachable_time"))
                .isFalse();
        assertThat(StatusMessages.write(running, away).toString())
                .contains("\"executor_id\":{\"value\":\"t\"}")
                .doesNotContain("unreachable_time");
    }

    private static TaskStatus status(TaskState state, StatusSource source) {
        return new TaskStatus(
                new TaskId("t"),
                state,
                source,
                Optional.empty(),
                "",
                Optional.of(new AgentId("a")),
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void shouldLeaveOutOfAnOfferWhatItsFrameworkHasNoWordsFor() throws Exception {
        // given
        var offered = ResourceMessages.read(List.of(
                resource("{'name':'cpus','type':'SCALAR','scalar':{'value':1}}"),
                resource("{'name':'mem','type':'SCALAR','scalar':{'value':32},'role':'eng'}"),
                resource("{'name':'disk','type':'SCALAR','scalar':{'value':64},'reservations':"
                        + "[{'type':'STATIC','role':'eng'},{'type':'DYNAMIC','role':'eng/web'}]}")));

        // when
        var old = OfferMessages.write(offer(offered), new ResourceMessages.Form(Optional.empty(), false), 5051);
        var refined = OfferMessages.write(offer(offered), new ResourceMessages.Form(Optional.empty(), true), 5051);

        // then
        assertThat(old.messages("resources")).hasSize(2);
        assertThat(refined.messages("resources")).hasSize(3);
    }

    private static Offer offer(Resources resources) {
        return new Offer(
                new OfferId("o"),
                new FrameworkId("f"),
                new AgentId("a"),
                "host",
                "10.0.0.1",
                new Role("eng/web"),
                resources,
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void shouldReadTheUuidsThatItWrites() throws Exception {
        // given
        var uuid = new StatusUuid("3f6ff8ec-15bd-4d1b-8a5b-52dd4adc3a36");

        // when
        var bytes = StatusMessages.uuid(uuid);

        // then
        assertThat(bytes.length()).isEqualTo(16);
        assertThat(StatusMessages.uuid(bytes)).isEqualTo(uuid);
        assertThatThrownBy(() -> StatusMessages.uuid(Blob.utf8("short"))).hasMessage("Not a valid UUID");
    }

    @Test
    void shouldWriteAttributesDomainsAndPlannedMaintenance() {
        // given
        var attributes = new TreeMap<String, Value>(
                Map.of("rack", new Value.Text("r1"), "weight", Value.Scalar.of(1.5), "ids", Value.Ranges.of(1, 2)));
        var offer = new Offer(
                new OfferId("o"),
                new FrameworkId("f"),
                new AgentId("a"),
                "host",
                "10.0.0.1",
                Role.DEFAULT,
                Resources.of(1, 32, 0),
                attributes,
                FaultDomain.parse("eu/eu-1"),
                Optional.of(
                        new Unavailability(Instant.ofEpochSecond(1_467_331_200), Optional.of(Duration.ofHours(1)))));

        // when
        var text = OfferMessages.write(offer, new ResourceMessages.Form(Optional.empty(), false), 5051)
                .toString();

        // then
        assertThat(text)
                .contains("\"domain\":{\"fault_domain\":{\"region\":{\"name\":\"eu\"},\"zone\":{\"name\":\"eu-1\"}}}")
                .contains("\"unavailability\":{\"start\":{\"nanoseconds\":1467331200000000000},"
                        + "\"duration\":{\"nanoseconds\":3600000000000}}")
                .contains("{\"name\":\"ids\",\"type\":\"RANGES\",\"ranges\":{\"range\":[{\"begin\":1,\"end\":2}]}}")
                .contains("{\"name\":\"rack\",\"type\":\"TEXT\",\"text\":{\"value\":\"r1\"}}")
                .contains("{\"name\":\"weight\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1.5}}")
                .contains("{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1.0},\"role\":\"*\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'name':'cpus','type':'SCALAR','scalar':{'value':1},'role':'web'}",
                "{'name':'cpus','type':'SCALAR','scalar':{'value':1},'role':'web','reservation':{'principal':'p',"
                        + "'labels':{'labels':[{'key':'k','value':'v'}]}}}",
                "{'name':'gpus','type':'SCALAR','scalar':{'value':1},'role':'*','revocable':{}}",
                "{'name':'disk','type':'SCALAR','scalar':{'value':64},'role':'web','reservation':{},"
                        + "'disk':{'persistence':{'id':'v'},'volume':{'mode':'RW','container_path':'data'}},'shared':{}}",
                "{'name':'disk','type':'SCALAR','scalar':{'value':64},'role':'*',"
                        + "'disk':{'source':{'type':'MOUNT','mount':{'root':'/mnt/a'},'vendor':'x'}}}",
                "{'name':'zones','type':'SET','set':{'item':['a','b']},'role':'*'}"
            })
    void shouldKeepBothFormsOfResources(String text) throws Exception {
        // given
        var recorded = resource(text);

        // when
        var bundle = ResourceMessages.read(List.of(recorded));
        var same = ResourceMessages.write(bundle, new ResourceMessages.Form(Optional.empty(), false));
        var refined = ResourceMessages.write(bundle, new ResourceMessages.Form(Optional.empty(), true));

        // then
        assertThat(same).containsExactly(recorded);
        assertThat(refined).allMatch(resource -> !resource.has("role"));
        assertThat(ResourceMessages.read(refined)).isEqualTo(bundle);
    }

    @Test
    void shouldListWhatIsHeldTwiceTwice() throws Exception {
        // given
        var volume = resource("{'name':'disk','type':'SCALAR','scalar':{'value':64},'role':'web','reservation':{},"
                + "'disk':{'persistence':{'id':'v'},'volume':{'mode':'RW','container_path':'data'}},'shared':{}}");

        // when
        var bundle = ResourceMessages.read(List.of(volume, volume));

        // then
        assertThat(ResourceMessages.write(bundle, new ResourceMessages.Form(Optional.empty(), false)))
                .containsExactly(volume, volume);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'name':'cpus','type':'SCALAR','scalar':{'value':-1}}",
                "{'name':'cpus','type':'SCALAR','scalar':{'value':'Infinity'}}",
                "{'name':'cpus','type':'SCALAR'}",
                "{'name':'cpus','type':'TEXT'}",
                "{'name':'ports','type':'RANGES','ranges':{'range':[{'begin':2,'end':1}]}}",
                "{'name':'ports','type':'RANGES','ranges':{'range':[{'begin':0,'end':18446744073709551615}]}}",
                "{'name':'cpus','type':'SCALAR','scalar':{'value':1},'role':'a b'}",
                "{'name':'cpus','type':'SCALAR','scalar':{'value':1},'reservation':{}}",
                "{'name':'cpus','type':'SCALAR','scalar':{'value':1},'role':'a','reservations':[{'type':'STATIC','role':'a'}]}",
                "{'name':'cpus','type':'SCALAR','scalar':{'value':1},'reservations':[{'role':'a'}]}",
                "{'name':'disk','type':'SCALAR','scalar':{'value':1},'disk':{'source':{'type':'UNKNOWN'}}}"
            })
    void shouldRefuseResourcesThatAreNotLegal(String text) throws Exception {
        // given
        var resources = new ArrayList<Message>();
        resources.add(resource(text));

        // when, then
        assertThatThrownBy(() -> ResourceMessages.read(resources)).isInstanceOf(WireException.class);
    }

    private Message resource(String text) throws WireException {
        return codec.decode(Encoding.JSON, Blob.utf8(text.replace('\'', '"')).toBytes(), RESOURCE);
    }
}
