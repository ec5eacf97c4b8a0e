package io.moorage.master.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.engine.notice.Subject;
import io.moorage.master.alerts.Findings.Finding;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlertQueueTest {
    private static final Finding LOST = agent("a", true);

    private final List<JsonNode> received = new ArrayList<>();
    private final List<String> attempts = new ArrayList<>();
    private Blob stored = Blob.EMPTY;
    private boolean commits = true;
    private boolean receiverUp = true;
    private boolean unknown;
    private Duration elapsed = Duration.ZERO;
    private AlertQueue queue = newLeader();

    @Test
    void shouldSendAStartAndAnEndOnceAcrossFailovers() {
        run(60, LOST);
        queue = newLeader();
        run(600, LOST);
        run(90);
        queue = newLeader();
        run(600);
        assertThat(events()).containsExactly("started a", "ended a");
        assertThat(received.getLast().at("/alerts/0/id"))
                .isEqualTo(received.getFirst().at("/alerts/0/id"));
    }

    @Test
    void shouldSendAProblemThatReturns() {
        run(60, LOST);
        run(90);
        run(60, LOST);
        assertThat(events()).containsExactly("started a", "ended a", "started a");
    }

    @Test
    void shouldIgnoreBriefProblems() {
        for (int i = 0; i < 10; i++) {
            run(20, LOST);
            run(100, agent("b", false));
            run(100);
        }
        assertThat(received).isEmpty();
    }

    @Test
    void shouldEndNothingThatANewLeaderCannotSeeYet() {
        run(60, LOST);
        queue = newLeader();
        run(240);
        unknown = true;
        run(20_000);
        assertThat(events()).containsExactly("started a");
        unknown = false;
        run(330);
        assertThat(events()).containsExactly("started a", "ended a");
    }

    @ParameterizedTest
    @CsvSource({"5, 1", "15, 1", "90, 3", "600, 9"})
    void shouldKeepAFlappingProblemOpen(int seconds, int messages) {
        for (int i = 0; i < 50; i++) {
            run(seconds, LOST);
            run(seconds);
        }
        assertThat(received).hasSize(messages);
    }

    @Test
    void shouldRepeatAProblemOnlyWhenItFirstBecomesCritical() {
        for (int i = 0; i < 6; i++) {
            run(150, new Finding("key", i % 2 == 1, "agent", LOST.subject(), "Title " + i, "Message " + i));
        }
        assertThat(events()).containsExactly("started a", "escalated a");
    }

    @Test
    void shouldSendThousandsOfProblemsAsOneShortMessage() {
        var disk = new Finding("disk", false, "master", Subject.CLUSTER, "Full disk", "");
        run(90, disk);
        run(
                60,
                Stream.concat(IntStream.range(0, 1_500).mapToObj(i -> agent("a" + i, true)), Stream.of(disk))
                        .toArray(Finding[]::new));
        assertThat(received).hasSize(1);
        var body = received.getFirst();
        assertThat(body.path("text").asText())
                .contains("1000 critical, 1 warning", "Full disk")
                .hasSizeLessThan(4_000);
        assertThat(body.path("omitted").asInt()).isEqualTo(1_001 - AlertBody.ALERTS_MAX);
    }

    @Test
    void shouldSendAFailedRunSoonAndLeaveRoomForAnOutage() {
        var failed = failedJobs().toList();
        run(40, failed.toArray(Finding[]::new));
        assertThat(received).hasSize(1);

        var outage = new Finding("outage", true, "unhealthy", new Subject(Subject.Type.WORKLOAD, "/web"), "Down", "");
        run(40, Stream.concat(failed.stream(), Stream.of(outage)).toArray(Finding[]::new));
        assertThat(events()).endsWith("started /web");
    }

    @Test
    void shouldSendATeamsOutageWhileAnotherTeamHasThousands() {
        var flood = thousands(Subject.Type.WORKLOAD)
                .map(one -> new Finding("outage", true, "unhealthy", one.subject(), "Down", "", Optional.of("big")))
                .toList();
        run(40, flood.toArray(Finding[]::new));

        var outage = new Finding(
                "outage",
                true,
                "unhealthy",
                new Subject(Subject.Type.WORKLOAD, "/web"),
                "Down",
                "",
                Optional.of("shop"));
        run(40, Stream.concat(flood.stream(), Stream.of(outage)).toArray(Finding[]::new));
        assertThat(received).hasSize(2);
        assertThat(events()).endsWith("started /web");
    }

    private static Stream<Finding> failedJobs() {
        return thousands(Subject.Type.WORKLOAD)
                .map(one -> new Finding("failed", false, "failed", one.subject(), one.title(), one.message()));
    }

    @Test
    void shouldCutALongMessageAfterAWord() {
        run(60, new Finding("key", true, "volume", LOST.subject(), "A copy is kept", "in the state KEPT ".repeat(40)));

        assertThat(received.getFirst().path("text").asText()).containsPattern(" (in|the|state|KEPT) \\.\\.\\.\n```$");
        assertThat(received.getFirst().at("/alerts/0/message").asText())
                .containsPattern(" (in|the|state|KEPT) \\.\\.\\.$");
    }

    @Test
    void shouldLimitTheStoredState() {
        run(
                40,
                Stream.concat(Stream.of(Subject.Type.values()).flatMap(AlertQueueTest::thousands), failedJobs())
                        .toArray(Finding[]::new));
        assertThat(AlertState.decode(stored).open()).hasSize(1_750 + 100 * (Subject.Type.values().length - 2));
        assertThat(stored.length()).isLessThan(1 << 20);
    }

    @Test
    void shouldSendALostAgentWhileThousandsOfServicesAreDown() {
        run(40, thousands(Subject.Type.WORKLOAD).toArray(Finding[]::new));
        run(40, Stream.concat(thousands(Subject.Type.WORKLOAD), Stream.of(LOST)).toArray(Finding[]::new));
        assertThat(events()).endsWith("started a");
    }

    @Test
    void shouldResumeInOrderWithUnchangedBodiesAfterTheReceiversOutage() {
        receiverUp = false;
        run(60, LOST);
        run(90);
        queue = newLeader();
        run(60, agent("b", true));
        assertThat(queue.error()).isPresent();
        assertThat(attempts).hasSizeBetween(2, 8).containsOnly(attempts.getFirst());
        receiverUp = true;
        run(60, agent("b", true));
        assertThat(events()).containsExactly("started a", "ended a", "started b");
        assertThat(queue.error()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldAlternateStartsAndEndsThroughAFullQueueAndFailovers(long seed) {
        var random = new Random(seed);
        receiverUp = false;
        for (int i = 0; i < 200; i++) {
            run(random.nextInt(300), agent("a" + random.nextInt(9), true));
            queue = random.nextInt(10) == 0 ? newLeader() : queue;
            if (i == 100) {
                assertThat(AlertState.decode(stored).queue()).hasSize(AlertQueue.MESSAGES_MAX);
                receiverUp = true;
            }
        }
        run(4_000);
        var open = new HashSet<String>();
        for (var event : events()) {
            var agent = event.substring(event.indexOf(' '));
            assertThat(event.startsWith("started") ? open.add(agent) : open.remove(agent))
                    .as(event)
                    .isTrue();
        }
        assertThat(open).isEmpty();
    }

    @Test
    void shouldSendNothingThatIsNotStored() {
        commits = false;
        run(90, LOST);
        assertThat(attempts).isEmpty();
        commits = true;
        run(10, LOST);
        assertThat(events()).containsExactly("started a");
    }

    @Test
    void shouldKeepMarkupOutOfTheChat() {
        run(60, agent("```<!channel> @all\nENDED", true));
        assertThat(received.getFirst().path("text").asText())
                .contains("&lt;!channel")
                .doesNotContain("@all", "\nENDED", "```&lt;");
    }

    @Test
    void shouldReadTheFirstFormatAndRejectANewerOne() {
        var text = """
        {"version":1,"open":[{"id":"i","severity":"warning","type":"agent","subjectType":"agent","subject":"a",\
        "title":"t","since":"s"}],"queue":["{}"],"deliveredAt":"d"}""";
        assertThat(AlertState.decode(Blob.utf8(text)).encode().toUtf8()).isEqualTo(text);
        assertThatThrownBy(() -> AlertState.decode(Blob.utf8(text.replace(":1", ":2"))))
                .hasMessageContaining("newer release");
    }

    private static Stream<Finding> thousands(Subject.Type type) {
        return IntStream.range(0, 2_000)
                .mapToObj(i -> new Finding("key", true, "t" + i % 5, new Subject(type, "s" + i), "x".repeat(500), ""));
    }

    private static Finding agent(String name, boolean critical) {
        return new Finding(
                "key", critical, "agent", new Subject(Subject.Type.AGENT, name), "Lost " + name, "x".repeat(2_000));
    }

    private AlertQueue newLeader() {
        return new AlertQueue(
                Duration.ofSeconds(30),
                stored,
                state -> {
                    stored = commits ? state : stored;
                    return commits;
                },
                body -> {
                    attempts.add(body);
                    if (receiverUp && JsonText.parse(body) instanceof Parsed.Document(var json)) {
                        received.add(json);
                        return Optional.empty();
                    }
                    return Optional.of("status 429");
                });
    }

    private void run(int seconds, Finding... problems) {
        for (int second = 0; second < seconds; second += 5) {
            elapsed = elapsed.plusSeconds(5);
            var now = Instant.EPOCH.plus(elapsed);
            queue.observe(new Findings(List.of(problems), alert -> unknown), new AlertBody("prod"), elapsed, now);
            queue.deliver(elapsed, now);
        }
    }

    private List<String> events() {
        return received.stream()
                .flatMap(body -> body.path("alerts").valueStream())
                .map(alert -> alert.path("event").asText() + " "
                        + alert.path("subject").asText())
                .toList();
    }
}
