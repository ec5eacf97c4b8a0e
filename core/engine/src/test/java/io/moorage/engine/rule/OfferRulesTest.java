package io.moorage.engine.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Attribute;
import io.moorage.api.OfferConstraints.Constraint;
import io.moorage.api.OfferConstraints.Exists;
import io.moorage.api.OfferConstraints.Group;
import io.moorage.api.OfferConstraints.Hostname;
import io.moorage.api.OfferConstraints.NotExists;
import io.moorage.api.OfferConstraints.Predicate;
import io.moorage.api.OfferConstraints.Region;
import io.moorage.api.OfferConstraints.Selector;
import io.moorage.api.OfferConstraints.TextEquals;
import io.moorage.api.OfferConstraints.TextMatches;
import io.moorage.api.OfferConstraints.TextNotEquals;
import io.moorage.api.OfferConstraints.TextNotMatches;
import io.moorage.api.OfferConstraints.Zone;
import io.moorage.api.OfferTerms;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.AllocationConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class OfferRulesTest {
    private static final Role ROLE = new Role("web");
    private static final AllocationConfig IN_EUROPE =
            new AllocationConfig(true, Optional.of(new FaultDomain("eu", "a")));

    private static AgentInfo agent(Optional<FaultDomain> domain, double gpus) {
        var attributes = new TreeMap<String, Value>(Map.of("rack", new Value.Text("r1"), "slots", Scalar.of(7)));
        var resources = Resources.of(1, 64, 0).with(Resources.GPUS, Scalar.of(gpus));
        return new AgentInfo(
                "host1.example", "10.0.0.1", 5051, resources, attributes, "1", domain, Collections.emptySortedSet());
    }

    private static FrameworkInfo framework(OfferConstraints constraints, FrameworkCapability... capabilities) {
        return new FrameworkInfo("f", "", List.of(ROLE), Duration.ZERO, Set.of(capabilities), "", "")
                .with(Map.of(ROLE, OfferTerms.NONE.with(constraints)));
    }

    private static Optional<String> refusal(AllocationConfig config, FrameworkInfo framework, AgentInfo agent) {
        var rules = OfferRules.of(config);
        assertThat(rules.mayBeOffered(framework, ROLE, agent))
                .isEqualTo(rules.refusal(framework, ROLE, agent).isEmpty());
        return rules.refusal(framework, ROLE, agent)
                .flatMap(rule -> rule.test(framework, ROLE).map(test -> rule.name() + ": " + test.reason(agent)));
    }

    @Test
    void shouldKeepGpusForThoseWhoUseThem() {
        // given
        var scarce = agent(Optional.empty(), 2);

        // when, then
        assertThat(refusal(AllocationConfig.DEFAULT, framework(OfferConstraints.NONE), scarce))
                .hasValueSatisfying(reason -> assertThat(reason).startsWith("gpus: The agent has GPUs (2.0)"));
        assertThat(refusal(
                        AllocationConfig.DEFAULT,
                        framework(OfferConstraints.NONE, FrameworkCapability.GPU_RESOURCES),
                        scarce))
                .isEmpty();
        assertThat(refusal(new AllocationConfig(false, Optional.empty()), framework(OfferConstraints.NONE), scarce))
                .isEmpty();
    }

    @Test
    void shouldOfferOtherRegionsOnlyToThoseWhoKnowOfThem() {
        // given
        var far = agent(Optional.of(new FaultDomain("us", "a")), 0);

        // when, then
        assertThat(refusal(IN_EUROPE, framework(OfferConstraints.NONE), far))
                .hasValueSatisfying(reason -> assertThat(reason)
                        .startsWith("region: The agent is in us/a and the masters are in region 'eu'"));
        assertThat(refusal(IN_EUROPE, framework(OfferConstraints.NONE, FrameworkCapability.REGION_AWARE), far))
                .isEmpty();
        assertThat(refusal(IN_EUROPE, framework(OfferConstraints.NONE), agent(Optional.empty(), 0)))
                .isEmpty();
        assertThat(refusal(
                        IN_EUROPE, framework(OfferConstraints.NONE), agent(Optional.of(new FaultDomain("eu", "b")), 0)))
                .isEmpty();
    }

    static Stream<Arguments> predicates() {
        var rack = new Attribute("rack");
        var slots = new Attribute("slots");
        var absent = new Attribute("absent");
        return Stream.of(
                Arguments.of(true, rack, new Exists()),
                Arguments.of(false, rack, new NotExists()),
                Arguments.of(false, absent, new Exists()),
                Arguments.of(true, absent, new NotExists()),
                Arguments.of(true, rack, new TextEquals("r1")),
                Arguments.of(false, rack, new TextEquals("r")),
                Arguments.of(false, absent, new TextEquals("")),
                Arguments.of(false, rack, new TextNotEquals("r1")),
                Arguments.of(true, rack, new TextNotEquals("r2")),
                Arguments.of(true, absent, new TextNotEquals("r2")),
                Arguments.of(true, rack, new TextMatches("r\\d")),
                Arguments.of(false, rack, new TextMatches("r")), // all of it is to match
                Arguments.of(false, absent, new TextMatches(".*")),
                Arguments.of(false, rack, new TextNotMatches("r\\d")),
                Arguments.of(true, rack, new TextNotMatches("r")),
                Arguments.of(true, absent, new TextNotMatches(".*")),
                // What is no text is for the framework itself to judge.
                Arguments.of(true, slots, new TextEquals("r1")),
                Arguments.of(true, slots, new TextNotEquals("7")),
                Arguments.of(true, slots, new TextMatches("x")),
                Arguments.of(true, slots, new TextNotMatches("7")),
                Arguments.of(true, new Hostname(), new TextMatches("host[0-9]\\.example")),
                Arguments.of(true, new Region(), new TextEquals("eu")),
                Arguments.of(true, new Zone(), new TextEquals("b")),
                Arguments.of(false, new Zone(), new TextEquals("a")));
    }

    @ParameterizedTest
    @MethodSource("predicates")
    void shouldJudgeAsMesosDoes(boolean holds, Selector selector, Predicate predicate) {
        // given
        var agent = agent(Optional.of(new FaultDomain("eu", "b")), 0);
        var framework = framework(OfferConstraints.all(new Constraint(selector, predicate)));

        // when
        var refusal = refusal(AllocationConfig.DEFAULT, framework, agent);

        // then
        assertThat(refusal.isEmpty()).isEqualTo(holds);
    }

    @Test
    void shouldWantOneGroupAndAllOfIt() {
        // given
        var rack = new Constraint(new Attribute("rack"), new TextEquals("r1"));
        var absent = new Constraint(new Attribute("absent"), new Exists());

        // when
        var both = framework(new OfferConstraints(List.of(new Group(List.of(rack, absent)))));
        var either = framework(new OfferConstraints(List.of(new Group(List.of(absent)), new Group(List.of(rack)))));

        // then
        assertThat(refusal(AllocationConfig.DEFAULT, both, agent(Optional.empty(), 0)))
                .contains(
                        "offer constraints: The framework only accepts offers from agents with attribute 'rack' equals 'r1' and attribute 'absent' exists, but this agent's attribute 'absent' is not set.");
        assertThat(refusal(AllocationConfig.DEFAULT, either, agent(Optional.empty(), 0)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a{101}", "((a{100}){100}){100}", "(", "(?<=a)b", "\\1"})
    void shouldRefusePatternsThatAreNoneOrTooLarge(String regex) {
        // given
        var framework = framework(OfferConstraints.all(new Constraint(new Hostname(), new TextMatches(regex))));

        // when, then
        assertThat(LegalConstraints.problem(framework))
                .hasValueSatisfying(sentence -> assertThat(sentence).contains(regex));
    }

    @Test
    void shouldTakePatternsOfBoundedSize() {
        assertThat(LegalConstraints.problem(framework(OfferConstraints.all(
                        new Constraint(new Hostname(), new TextNotMatches("(eu|us)-[a-z]{1,9}\\d+"))))))
                .isEmpty();
    }

    @Test
    void shouldBoundWhatAFrameworkSays() {
        var many =
                Collections.nCopies(OfferConstraints.CONSTRAINTS_MAX + 1, new Constraint(new Hostname(), new Exists()));
        assertThatThrownBy(() -> new OfferConstraints(List.of(new Group(many)))).hasMessageContaining("at most 256");
        assertThatThrownBy(() -> new TextMatches("a".repeat(OfferConstraints.TEXT_LENGTH_MAX + 1)))
                .hasMessageContaining("at most 1024");
        assertThatThrownBy(() -> new Group(List.of())).hasMessageContaining("at least one");
        assertThatThrownBy(() -> framework(OfferConstraints.NONE).with(Map.of(Role.DEFAULT, OfferTerms.NONE)))
                .hasMessageContaining("subscribes only to");
    }
}
