package io.moorage.workload.offer;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.workload.Deliveries;
import io.moorage.workload.offer.RoleClaim.Reserved;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OfferRoundTest implements Placement<String, String, Sizes> {
    private final OfferLedgers<String> ledgers = new OfferLedgers<>();
    private final List<String> launched = new ArrayList<>();
    private Sizes sizes = new Sizes(1, 0, 0);
    private String command = "true";
    private RoleClaim claim = RoleClaim.DEFAULT;
    private List<String> models = List.of();
    private int asked;
    private int room = Integer.MAX_VALUE;

    @Override
    public String kind(String key) {
        return key.substring(0, 1);
    }

    @Override
    public Sizes work(String key) {
        asked++;
        return sizes;
    }

    @Override
    public RoleClaim claim(Sizes work) {
        return claim;
    }

    @Override
    public TaskInfo launch(String key, AgentOffer offer) {
        launched.add(key + "@" + offer.agentId().value());
        return Agents.task(key + launched.size(), offer.agentId().value(), sizes.cpus(), command);
    }

    @Override
    public List<String> models(Sizes work) {
        return models;
    }

    @Override
    public Optional<List<Packing.Replica>> replicas(String key) {
        return Optional.of(launched.stream()
                        .map(task -> new Packing.Replica(new AgentId(task.substring(task.indexOf('@') + 1)), Map.of()))
                        .toList())
                .filter(any -> key.equals("service"));
    }

    @Override
    public boolean hasRoom() {
        return launched.size() < room;
    }

    private List<SchedulerCall> play(List<Launchable<String>> wanted, Offer... offers) {
        wanted.forEach(one -> ledgers.open(kind(one.key()), Deliveries.NOW));
        var turn = Deliveries.turn();
        new OfferRound<>(
                        new OfferMatcher<>(List.of(new ScalarDecider<Sizes>(work -> work, this::claim))),
                        ledgers,
                        this,
                        turn,
                        List.of(offers))
                .run(wanted);
        return turn.toBatch().calls();
    }

    private static List<Launchable<String>> wanted(String... keys) {
        return Arrays.stream(keys).map(key -> new Launchable<>(key, 1)).toList();
    }

    @Test
    void shouldLetWorkAndAgentsTakeTurns() {
        // given
        var wanted = List.of(new Launchable<>("a", 3), new Launchable<>("b", 1));
        // when
        play(wanted, Agents.offer("o1", "1", 8), Agents.offer("o2", "2", 8));
        // then
        assertThat(launched).containsExactly("a@1", "b@2", "a@1", "a@2");
    }

    @Test
    void shouldUseAgentsThatAreLeavingOnlyWhereNoOtherHasRoom() {
        // given
        var leaving = Agents.maintained(Agents.offer("o1", "1", 8), AgentOffer.SOON);
        var later = Agents.maintained(Agents.offer("o2", "2", 1), AgentOffer.SOON.plusSeconds(1));
        var over = Agents.maintained(Agents.offer("o3", "3", 1), Duration.ofHours(-1));
        // when
        play(List.of(new Launchable<>("a", 4)), leaving, later, over);
        // then
        assertThat(launched).containsExactly("a@2", "a@3", "a@1", "a@1");
    }

    @Test
    void shouldFillTheAgentsWithTheMostModelsFirst() {
        models = List.of("m", "n");

        play(
                List.of(new Launchable<>("job", 4)),
                Agents.withModels(Agents.offer("o1", "1", 8), "other"),
                Agents.withModels(Agents.offer("o2", "2", 1), "n"),
                Agents.withModels(Agents.offer("o3", "3", 2), "m", "n"));

        assertThat(launched).containsExactly("job@3", "job@3", "job@2", "job@1");
    }

    @Test
    void shouldNotGatherReplicasOnTheAgentThatHasTheirModel() {
        models = List.of("m");

        play(
                List.of(new Launchable<>("service", 2)),
                Agents.offer("o1", "1", 8),
                Agents.withModels(Agents.offer("o2", "2", 8), "m"));

        assertThat(launched).containsExactly("service@2", "service@1");
    }

    @Test
    void shouldAnswerEveryOfferOnce() {
        // when
        var calls =
                play(wanted("a"), Agents.offer("o1", "1", 1), Agents.offer("o2", "2", 1), Agents.offer("o3", "1", 1));
        // then
        assertThat(calls).hasSize(2);
        var accept = (Accept) calls.get(0);
        var decline = (Decline) calls.get(1);
        assertThat(Stream.concat(accept.offerIds().stream(), decline.offerIds().stream()))
                .extracting(id -> id.value())
                .containsExactly("o1", "o3", "o2");
        assertThat(accept.filters()).isEqualTo(OfferRound.NOBODY_WAITS);
    }

    @Test
    void shouldPutTheOffersOfOneAgentTogether() {
        // given
        sizes = new Sizes(2, 0, 0);
        // when
        play(wanted("a"), Agents.offer("o1", "1", 1), Agents.offer("o2", "1", 1));
        // then
        assertThat(launched).containsExactly("a@1");
    }

    @Test
    void shouldTakeWhatIsReservedFirstAndOnlyInItsRole() {
        // given
        var web = new Role("web");
        var reserved = Resources.of(1, 0, 0).reserve(Reservation.fixed(web));
        var offer = Agents.offer("o2", "2", reserved.plus(Resources.of(2, 0, 0)), Map.of());
        claim = RoleClaim.of(web);
        sizes = new Sizes(2, 0, 0);
        // when
        var calls = play(wanted("a", "b"), Agents.offer("o1", "1", 8), Agents.in(web, offer));
        // then
        assertThat(launched).containsExactly("a@2");
        var task =
                ((Launch) ((Accept) calls.get(0)).operations().get(0)).tasks().get(0);
        assertThat(task.resources()).isEqualTo(reserved.plus(Resources.of(1, 0, 0)));
        assertThat(((Accept) calls.get(0)).filters()).isEqualTo(OfferRound.SOMEBODY_WAITS);
        assertThat(((Decline) calls.get(1)).filters()).isEqualTo(OfferRound.NOBODY_WAITS);
    }

    @Test
    void shouldHaveEverybodysPortsWhereItTakesOnlyWhatIsReserved() {
        // given
        var web = new Role("web");
        var ports = Resources.NONE.with(Resources.PORTS, Value.Ranges.of(31_000, 31_009));
        var offer = Agents.in(
                web,
                Agents.offer(
                        "o",
                        "1",
                        Resources.of(1, 0, 0).reserve(Reservation.fixed(web)).plus(ports),
                        Map.of()));

        // when
        var free = Agents.agent(offer).free(new RoleClaim(web, Reserved.ONLY));

        // then
        assertThat(free).isEqualTo(Resources.of(1, 0, 0).plus(ports));
    }

    @Test
    void shouldTakeOnlyWhatIsReservedOrOnlyWhatIsNot() {
        // given
        var web = new Role("web");
        var reserved = Resources.of(1, 0, 0).reserve(Reservation.fixed(web));
        var offer = Agents.in(web, Agents.offer("o", "1", reserved.plus(Resources.of(2, 0, 0)), Map.of()));
        for (var kind : List.of(Reserved.ONLY, Reserved.NEVER)) {
            launched.clear();
            claim = new RoleClaim(web, kind);
            // when
            play(List.of(new Launchable<>("a", 5)), offer);
            // then
            assertThat(launched).hasSize(kind == Reserved.ONLY ? 1 : 2);
        }
    }

    @Test
    void shouldAskOnceForAllOfAKindWhatDoesNotFitForOne() {
        // given
        sizes = new Sizes(9, 0, 0);
        // when
        var calls = play(wanted("a1", "a2", "a3"), Agents.offer("o1", "1", 1), Agents.offer("o2", "2", 1));
        // then
        assertThat(asked).isEqualTo(1);
        assertThat(((Decline) calls.get(0)).filters()).isEqualTo(OfferRound.SOMEBODY_WAITS);
        assertThat(ledgers.of("a").orElseThrow().sentences())
                .containsExactly(
                        "agent '1.host' (1) offers 1 cpus, but the task needs 9",
                        "agent '2.host' (2) offers 1 cpus, but the task needs 9");
    }

    @Test
    void shouldLaunchNoMoreThanItsBoundAndThenFilterNothing() {
        // given
        sizes = new Sizes(0.001, 0, 0);
        // when
        var calls = play(
                List.of(new Launchable<>("a", OfferRound.LAUNCHES_MAX + 1)),
                Agents.offer("o1", "1", 100),
                Agents.offer("o2", "2", 100));
        // then
        assertThat(launched).hasSize(OfferRound.LAUNCHES_MAX);
        assertThat(calls)
                .allSatisfy(call -> assertThat(((Accept) call).filters()).isEqualTo(Filters.NONE));
    }

    @Test
    void shouldLaunchNoMoreCharactersThanItsBound() {
        // given
        command = "x".repeat(OfferRound.LAUNCH_CHARS_MAX / 4);
        // when
        play(List.of(new Launchable<>("a", 10)), Agents.offer("o1", "1", 100));
        // then
        assertThat(launched).hasSize(4);
    }

    @Test
    void shouldLaunchNoMoreThanTheRecordsOfItMayHold() {
        // given
        sizes = new Sizes(0.001, 0, 0);
        Map<String, Value> attributes = new TreeMap<>();
        for (int i = 0; i < AgentOffer.ATTRIBUTES_MAX; i++) {
            attributes.put("rack-" + i, new Value.Text("x".repeat(AgentOffer.ATTRIBUTE_LENGTH_MAX)));
        }
        // when
        var calls = play(
                List.of(new Launchable<>("a", OfferRound.LAUNCHES_MAX)),
                Agents.offer("o1", "1", Resources.of(100, 1024, 1024), attributes));
        // then
        int charsOfOne = AgentOffer.ATTRIBUTES_MAX * AgentOffer.ATTRIBUTE_LENGTH_MAX;
        assertThat(launched).hasSizeBetween(10, OfferRound.RECORD_CHARS_MAX / charsOfOne);
        assertThat(((Accept) calls.getFirst()).filters()).isEqualTo(Filters.NONE);
    }

    @Test
    void shouldLaunchNoMoreThanThereIsRoomFor() {
        // given
        room = 2;
        // when
        play(List.of(new Launchable<>("a", 10)), Agents.offer("o1", "1", 100));
        // then
        assertThat(launched).hasSize(2);
    }
}
