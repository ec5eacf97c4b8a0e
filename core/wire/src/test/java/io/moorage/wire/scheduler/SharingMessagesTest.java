package io.moorage.wire.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.wire.Encoding;
import io.moorage.wire.KnownAgent;
import io.moorage.wire.LabelMessages;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Demand and release requests in Mesos' scheduler API. */
class SharingMessagesTest {
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);
    private static final FrameworkId FRAMEWORK = new FrameworkId("f");
    private static final Incarnation STREAM = new Incarnation(new Epoch(new ClusterId("c"), 1), 1);
    private static final Instant NOW = Instant.ofEpochSecond(100);
    private static final String CPU = "'name':'cpus','type':'SCALAR','scalar':{'value':1}";
    private static final String TASK = "{'resources':[{" + CPU + "}]}";
    private static final String TWO_ROLES = "'roles':['a','b'],'capabilities':[{'type':'MULTI_ROLE'}]";

    private final Subscriptions subscriptions = new Subscriptions();
    private Encoding encoding = Encoding.JSON;

    @Test
    void shouldIgnoreEvenInvalidRequestsWithoutTheLabel() throws Exception {
        subscribe("'role':'a'", "other", "true");

        assertThat(((Verdict.Submit) request(List.of(TASK, "{}"))).batch().calls())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldMergeEqualRequestsAndWithdrawThemWithAnEmptyList(Encoding chosen) throws Exception {
        encoding = chosen;
        subscribe("'role':'a'", DemandMessages.DEMAND, "true");

        var demands = demands(List.of(TASK, "{'agent_id':{'value':'x'},'resources':[{" + CPU + "}]}", TASK));

        assertThat(demands).extracting(Demand::count).containsExactly(2L, 1L);
        assertThat(demands)
                .extracting(demand -> demand.shapes().getFirst().agents().only())
                .containsExactly(List.of(), List.of(new AgentId("x")));
        assertThat(demands).allSatisfy(demand -> {
            assertThat(demand.role()).isEqualTo(new Role("a"));
            assertThat(demand.since()).isEqualTo(NOW);
            assertThat(demand.shapes().getFirst().resources()).isEqualTo(Resources.of(1, 0, 0));
        });
        assertThat(demands(List.of())).isEmpty();
    }

    @Test
    void shouldGiveEachKindOfTaskAnIdThatIgnoresOrderAndCount() throws Exception {
        subscribe(TWO_ROLES, DemandMessages.DEMAND, "true");
        for (int seed = 0; seed < 20; seed++) {
            var random = new Random(seed);
            var tasks = new ArrayList<String>();
            for (int i = 0; i < 30; i++) {
                tasks.add(
                        "{%s'resources':[{'name':'cpus','type':'SCALAR','scalar':{'value':%d},%s'allocation_info':{'role':'%s'}}]}"
                                .formatted(
                                        random.nextBoolean() ? "" : "'agent_id':{'value':'x'},",
                                        1 + random.nextInt(3),
                                        random.nextBoolean() ? "" : "'revocable':{},",
                                        random.nextBoolean() ? "a" : "b"));
            }
            var all = demands(tasks);
            var distinct = new ArrayList<>(Set.copyOf(tasks));
            Collections.shuffle(distinct, random);

            assertThat(all.stream().mapToLong(Demand::count).sum())
                    .as("seed %d", seed)
                    .isEqualTo(30);
            assertThat(demands(distinct).stream().map(Demand::id).collect(Collectors.toSet()))
                    .as("seed %d", seed)
                    .hasSameSizeAs(distinct)
                    .containsExactlyInAnyOrderElementsOf(
                            all.stream().map(Demand::id).toList());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {} | It has no resources
            {'resources':[{CPU}]} | must name exactly one role
            {'resources':[{CPU,'allocation_info':{'role':'a'}},{CPU,'allocation_info':{'role':'b'}}]} | must name exactly one role
            {'resources':[{CPU,'allocation_info':{'role':'c'}}]} | not subscribed to role 'c'
            {'resources':[{CPU,'role':'a'}]} | It has a reservation
            {'agent_id':{'value':'x/y'},'resources':[{CPU,'allocation_info':{'role':'a'}}]} | AgentId must have no
            {'resources':[{'name':'cpus','type':'SCALAR','scalar':{'value':-1}}]} | -1
            {'resources':[{'name':'gpus','type':'SCALAR','scalar':{'value':0.5}}]} | gpus must be a whole number
            {'resources':[{'name':'a b','type':'SCALAR','scalar':{'value':1}}]} | its name must contain only
            {'resources':[{CPU},{CPU,'revocable':{}}]} | both revocable and non-revocable
            """)
    void shouldRejectAnInvalidRequest(String task, String cause) throws Exception {
        subscribe(TWO_ROLES, DemandMessages.DEMAND, "true");

        var refused = (Verdict.Refused) request(List.of(task.replace("CPU", CPU)));

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.sentence())
                .startsWith("Cannot report demand: 'requests[0]': ")
                .contains(cause);
    }

    @Test
    void shouldLimitTheNumberOfRequests() throws Exception {
        subscribe("'role':'a'", DemandMessages.DEMAND, "true");

        assertThat(demands(Collections.nCopies(DemandMessages.REQUESTS_MAX, TASK)))
                .hasSize(1);
        assertThat(((Verdict.Refused) request(Collections.nCopies(DemandMessages.REQUESTS_MAX + 1, TASK))).sentence())
                .contains("(limit 10000)");
    }

    @Test
    void shouldLimitTheNumberOfResourceNames() throws Exception {
        subscribe("'role':'a'", DemandMessages.DEMAND, "true");
        var tasks = IntStream.rangeClosed(0, DemandMessages.NAMES_MAX)
                .mapToObj(number -> TASK.replace("cpus", "r" + number))
                .toList();

        assertThat(demands(tasks.subList(1, tasks.size()))).hasSize(DemandMessages.NAMES_MAX);
        assertThat(((Verdict.Refused) request(tasks)).sentence()).contains("101 different resources (limit 100)");
    }

    @ParameterizedTest
    @CsvSource({"true,false,1", "true,true,0", "false,false,0"})
    void shouldWithdrawTheDemandOfAFrameworkThatOptsOut(String before, String after, int reports) throws Exception {
        subscribe("'role':'a'", DemandMessages.DEMAND, before);
        var call =
                "{'type':'UPDATE_FRAMEWORK','framework_id':{'value':'f'},'update_framework':{'framework_info':{'id':{'value':'f'},'user':'u','name':'n','role':'a','labels':{'labels':[{'key':'%s','value':'%s'}]}}}}"
                        .formatted(DemandMessages.DEMAND, after);

        var verdict = subscriptions.judge(decode("scheduler.Call", call), Optional.of("s"), id -> true, NOW);

        assertThat(((Verdict.Submit) verdict).batch().calls())
                .filteredOn(SchedulerCall.ReportDemand.class::isInstance)
                .isEqualTo(Collections.nCopies(reports, new SchedulerCall.ReportDemand(List.of(), List.of(), true)));
    }

    @ParameterizedTest
    @CsvSource({
        "moorage.demand,yes",
        "moorage.tasks.elastic,1",
        "moorage.tasks.finite,''",
        "moorage.tasks.hold-seconds,30s"
    })
    void shouldRejectAnInvalidLabel(String label, String value) throws Exception {
        var error = ((Verdict.Rejected) subscribe("'role':'a'", label, value)).error();

        assertThat(error.message("error").orElseThrow().text("message").orElseThrow())
                .startsWith("Label '%s' is '%s', but must be".formatted(label, value));
    }

    @ParameterizedTest
    @EnumSource
    void shouldSendReleaseRequestsAsInverseOffersWithResources(Encoding chosen) throws Exception {
        encoding = chosen;
        subscribe(TWO_ROLES, "moorage.tasks.elastic", "true");
        var plain = Resources.of(1, 64, 0);
        // This framework cannot be told of nested reservations.
        var refined = plain.reserve(reservation("a")).reserve(reservation("a/b"));

        var event = tell(new SchedulerEvent.ReleaseRequested(List.of(release(plain, true), release(refined, false))));

        assertThat(event.text("type")).contains("INVERSE_OFFERS");
        var offers = event.message("inverse_offers").orElseThrow().messages("inverse_offers");
        for (var offer : offers) {
            assertThat(CallRules.id(offer, "agent_id")).contains("x");
            assertThat(offer.messages("resources"))
                    .isEqualTo(ResourceMessages.write(
                            plain, new ResourceMessages.Form(Optional.of(new Role("b")), false)));
        }
        assertThat(offers)
                .extracting(offer -> offer.message("unavailability").orElseThrow())
                .containsExactly(
                        decode("Unavailability", "{'start':{'nanoseconds':100000000000},'duration':{'nanoseconds':0}}"),
                        decode("Unavailability", "{'start':{'nanoseconds':100000000000}}"));
    }

    private static Reservation reservation(String role) {
        return new Reservation(
                Reservation.Type.DYNAMIC, new Role(role), Optional.empty(), LabelMessages.read(Optional.empty()));
    }

    private static ReleaseRequest release(Resources resources, boolean idleOnly) {
        return new ReleaseRequest(
                new OfferId("o"), FRAMEWORK, new AgentId("x"), new Role("b"), resources, List.of(), idleOnly, NOW);
    }

    private Verdict subscribe(String roles, String label, String value) throws WireException {
        var call =
                "{'type':'SUBSCRIBE','subscribe':{'framework_info':{'user':'u','name':'n',%s,'labels':{'labels':[{'key':'%s','value':'%s'}]}}}}"
                        .formatted(roles, label, value);
        var verdict = subscriptions.subscribe(decode("scheduler.Call", call), Optional.empty(), STREAM, "s");
        if (verdict instanceof Verdict.Subscribe) {
            tell(new SchedulerEvent.Subscribed(FRAMEWORK));
        }
        return verdict;
    }

    private Message tell(SchedulerEvent event) throws WireException {
        var master = new MasterFacts("m", "m", InetAddress.getLoopbackAddress(), 5050);
        var said = subscriptions.tell(FRAMEWORK, STREAM, event, master, agent -> KnownAgent.UNKNOWN);
        return transmit("scheduler.Event", said.messages().getFirst());
    }

    private Verdict request(List<String> tasks) throws WireException {
        var call = "{'type':'REQUEST','framework_id':{'value':'f'},'request':{'requests':[%s]}}"
                .formatted(String.join(",", tasks));
        return subscriptions.judge(decode("scheduler.Call", call), Optional.of("s"), id -> true, NOW);
    }

    private List<Demand> demands(List<String> tasks) throws WireException {
        var report = (SchedulerCall.ReportDemand)
                ((Verdict.Submit) request(tasks)).batch().calls().getFirst();
        assertThat(report.complete()).isTrue();
        return report.changed();
    }

    private Message decode(String type, String json) throws WireException {
        var bytes = json.replace('\'', '"').getBytes(UTF_8);
        return transmit(
                type, CODEC.decode(Encoding.JSON, bytes, Schema.mesosV1().message(type)));
    }

    private Message transmit(String type, Message message) throws WireException {
        return CODEC.decode(
                encoding, CODEC.encode(encoding, message), Schema.mesosV1().message(type));
    }
}
