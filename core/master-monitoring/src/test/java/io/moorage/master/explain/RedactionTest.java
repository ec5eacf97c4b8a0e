package io.moorage.master.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Quota;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Explanation;
import io.moorage.engine.explain.Question;
import io.moorage.engine.explain.Question.Subject;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.OneAtATime;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.Sight;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Redaction depends on how explanations are worded, so these tests use explanations that the engine produces. */
@Tag("slow")
class RedactionTest {
    private static final Role ENG = new Role("eng");
    private static final Role OPS = new Role("ops");

    /** The role and framework names of {@link RandomPlay}, quoted or not. The scripted scenarios use the same names. */
    private static final Pattern NAMES = Pattern.compile("\\b(eng|ops\\d?|nobody/in|p\\d|optimist\\d)\\b");

    private static final Pattern KIND = Pattern.compile("\"(?:rule|action|kind)\":\"([^\"]+)\"");

    /** The rules, advice and decisions that were checked. */
    private final Set<String> covered = new TreeSet<>();

    @Test
    void shouldHideNamesInExplanationsOfRandomClusters() {
        var config = new AllocationConfig(true, Optional.of(new FaultDomain("eu", "a"))).withOffersMax(2);
        for (int seed = 0; seed < 20; seed++) {
            var scene = seed % 5 == 0 ? new Scene(new OneAtATime(), config) : new Scene(new DrfAllocator(), config);
            var play = new RandomPlay(scene, seed);
            switch (seed % 4) {
                case 0 -> play.withQuotas();
                case 1 -> play.withRules();
                case 2 -> play.withKinds();
                default -> play.withSlices().withOptimists();
            }
            for (int step = 0; step < 60; step++) {
                play.step();
                if (step % 6 == 0) {
                    assertNamesHidden(scene, "seed " + seed);
                }
            }
        }

        assertThat(covered)
                .contains("framework-not-connected", "role-not-subscribed", "suppressed", "enough-offers")
                .contains("below-minimum", "nothing-free", "too-little-free", "slice-too-small")
                .contains("kept-for-guarantees", "reserved-for-others", "left-by-allocator")
                .contains("gpus", "region", "offer-constraints")
                .contains("connect", "subscribe", "revive", "pass-rule", "ask-for-larger-offers", "free-on-agent")
                .contains("answer-offer", "unreserve", "wait-until", "lower-guarantee")
                .contains("OFFERED", "SHARED", "REFUSED", "SUPPRESSED", "REVIVED");
    }

    @Test
    void shouldHideNamesOnBothSidesOfAPreemption() {
        var wait = Duration.ofSeconds(40);
        var scene = new Scene(new DrfAllocator(), EngineConfig.DEFAULT.preemptingAfter(wait));
        var agent = scene.agent("host");
        var victim = new FakeFramework(scene, "p0").in("ops").subscribe();
        var task = victim.runs("t1", agent);
        var guarantee = new Quota(new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(4))), new TreeMap<>());
        scene.submit(new Command.SetPriorities(new Ticket(1), Map.of(OPS, Optional.of(new RolePriority(-1, true)))));
        scene.submit(new Command.SetQuotas(new Ticket(2), Map.of(ENG, guarantee), true));
        assertNamesHidden(scene, "role without frameworks");
        var starved = new FakeFramework(scene, "p1").in("eng").subscribe();

        for (int round = 0; round < 2; round++) {
            starved.offers().forEach(offer -> starved.decline(offer, Duration.ofHours(1)));
            scene.advance(wait);
            assertNamesHidden(scene, "starved");
        }
        starved.stop();
        agent.says(victim.id(), task.taskId(), TaskState.TASK_KILLED);
        assertNamesHidden(scene, "preempted");

        assertThat(covered).contains("PREEMPTED", "kept-for-preemption");
    }

    @Test
    void shouldHideTheTasksThatOccupyAnAgent() {
        var scene = new Scene();
        var agent = scene.agent("host");
        new FakeFramework(scene, "p0").in("ops").subscribe().runs("payroll", agent);
        var waiting = new FakeFramework(scene, "p1").in("eng").subscribe();
        var question = new Question(
                new Question.Subject.OfFramework(waiting.id(), Optional.of(ENG)),
                Optional.empty(),
                Resources.of(4, 0, 0));
        var json = explanationJson(scene).of(scene.explain(question).orElseThrow());

        assertThat(json.toString()).contains("payroll");
        assertThat(Redaction.of(json, scene.state(), new OnlyRole("eng")).toString())
                .doesNotContain("payroll");
    }

    @Test
    void shouldHideARoleThatIsAtItsLimit() {
        var scene = new Scene();
        var limit = new Quota(new TreeMap<>(), new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(2))));
        scene.submit(new Command.SetQuotas(new Ticket(1), Map.of(ENG, limit), true));
        new FakeFramework(scene, "p0").in("eng").subscribe();
        scene.agent("host");

        assertNamesHidden(scene, "quota limit");

        assertThat(covered).contains("quota-limit", "raise-limit");
    }

    @Test
    void shouldHideAFrameworkThatLacksACapability() {
        var scene = new Scene();
        var refined = Resources.of(4, 1024, 0)
                .reserve(Reservation.fixed(ENG))
                .reserve(Reservation.dynamic(new Role("eng/ops1"), Optional.empty()));
        new FakeAgent(scene, "host").has(refined.plus(Resources.of(4, 1024, 0))).register();
        new FakeFramework(scene, "p1").in("ops").subscribe(); // is offered everything that is unreserved
        new FakeFramework(scene, "p0").in("eng/ops1").subscribe();

        assertNamesHidden(scene, "refined reservation");

        assertThat(covered).contains("revocable");
    }

    @Test
    void shouldHideParentRolesWhoseSharesAreCompared() {
        var scene = new Scene();
        new FakeFramework(scene, "p0").in("eng/ops1").subscribe();
        new FakeFramework(scene, "p1").in("ops/ops2").subscribe();
        scene.beforeCycle(() -> assertNamesHidden(scene, "before allocation"));

        scene.agent("host");

        assertThat(covered).contains("others-are-further-behind", "wait-for-turn");
    }

    @Test
    void shouldHideAFrameworkThatIgnoresItsOffers() {
        var scene = new Scene();
        new FakeFramework(scene, "p0").in("eng").subscribe();
        new FakeFramework(scene, "p1").in("ops").subscribe();
        scene.agent("host");

        for (int round = 0; round < 10; round++) {
            scene.advance(Duration.ofMinutes(1));
            assertNamesHidden(scene, "unanswered offers");
        }

        assertThat(covered).contains("offers-unanswered");
    }

    @Test
    void shouldHideNamesDespiteApostrophes() {
        assertThat(redacted("the agent's disk is for 'eng', its tasks' cpus aren't for 'o'brien'"))
                .isEqualTo("the agent's disk is for '<hidden>', its tasks' cpus aren't for '<hidden>'");
    }

    @Test
    void shouldHideRolesInReservations() {
        assertThat(redacted("cpus(eng):1; mem(reservations: [(STATIC,eng), (DYNAMIC,eng,ann)]):2"))
                .isEqualTo("cpus(<hidden>):1; mem(reservations: [(STATIC,<hidden>), (DYNAMIC,<hidden>,ann)]):2");
    }

    @Test
    void shouldHideATruncatedName() {
        assertThat(redacted("role 'o'bri")).isEqualTo("role '<hidden>");
    }

    @Test
    void shouldHideRolesThatAreNoLongerInUse() {
        assertThat(redacted("for roles: 'old', 'engine', 'older'"))
                .isEqualTo("for roles: '<hidden>', 'engine', '<hidden>'");
    }

    @Test
    void shouldKeepVisibleNames() {
        var message = "role 'engine' holds cpus(engine):1 on agent 'en'";

        assertThat(redacted(message)).isEqualTo(message);
    }

    private static String redacted(String message) {
        var scene = new Scene();
        new FakeFramework(scene, "p0").in("eng", "o'brien", "engine").subscribe();
        return Redaction.of(
                        JsonNodeFactory.instance.objectNode().put("sentence", message),
                        scene.state(),
                        new OnlyRole("engine"))
                .path("sentence")
                .asText();
    }

    private void assertNamesHidden(Scene scene, String when) {
        var subjects = new ArrayList<Subject>(List.of(new Subject.OfRole(ENG)));
        for (var id : scene.state().live().frameworks().keySet()) {
            subjects.add(new Subject.OfFramework(id, Optional.empty()));
            subjects.add(new Subject.OfFramework(id, Optional.of(OPS)));
        }
        for (var subject : subjects) {
            for (var wanted : List.of(Resources.NONE, Resources.of(3, 128, 0))) {
                scene.explain(new Question(subject, Optional.empty(), wanted))
                        .ifPresent(explanation -> assertNamesHidden(scene, explanation, when));
            }
        }
    }

    private void assertNamesHidden(Scene scene, Explanation explanation, String when) {
        var json = Redaction.of(explanationJson(scene).of(explanation), scene.state(), new OnlyRole("*"))
                .toString();
        assertThat(json).as(when).doesNotContainPattern(NAMES);
        for (var id : scene.state().live().frameworks().keySet()) {
            assertThat(json).as(when).doesNotContain(id.value());
        }
        KIND.matcher(json).results().forEach(kind -> covered.add(kind.group(1)));
    }

    /** A caller who may see one role and nothing else. */
    private record OnlyRole(String name) implements Sight {
        @Override
        public boolean framework(FrameworkInfo info) {
            return false;
        }

        @Override
        public boolean tasks(FrameworkInfo of) {
            return false;
        }

        @Override
        public boolean role(Role role) {
            return role.value().equals(name);
        }

        @Override
        public boolean quota(Role role) {
            return role(role);
        }

        @Override
        public boolean maintenance() {
            return false;
        }

        @Override
        public boolean flags() {
            return false;
        }
    }

    private static ExplanationJson explanationJson(Scene scene) {
        var remedies = new Remedies(scene.state(), SharingStatus.EMPTY, EngineConfig.DEFAULT, Sight.ALL, scene.now());
        return new ExplanationJson(new AgentNames(scene.state()), remedies);
    }
}
