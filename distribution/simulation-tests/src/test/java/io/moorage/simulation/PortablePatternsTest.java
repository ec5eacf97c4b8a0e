package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.OfferConstraints;
import io.moorage.api.Role;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.AgentConditions;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.spec.TaskOptions;
import io.moorage.workload.spec.TaskSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Schedulers match expressions with Java's engine, and the master with RE2. */
class PortablePatternsTest {
    private static final List<String> PARTS = List.of(
            "a",
            "b",
            "1",
            "-",
            ".",
            "\\.",
            "\\d",
            "\\w",
            "\\h",
            "\\1",
            "\\b",
            "[ab]",
            "[^a]",
            "[a-b1]",
            "[a-]",
            "[\\d-a]",
            "[a&&b]",
            "[a[b]]",
            "[[:alpha:]]",
            "(",
            "(a",
            "(?:",
            "(?!",
            "(?i)",
            ")",
            "b)",
            "|",
            "*",
            "+",
            "?",
            "{2}",
            "{1,}",
            "{0,30}",
            "{99}",
            "^",
            "$");
    private static final List<String> LETTERS = List.of("a", "b", "A", "1", "-", ".", " ", ":");

    @Test
    void shouldPassOnlyExpressionsThatTheMasterReadsAlike() {
        var random = new Random(1);
        int passed = 0;
        for (int i = 0; i < 20_000; i++) {
            var regex = text(random, PARTS, 1 + random.nextInt(6));
            if (!isValid(regex) || !conditions(regex).complete()) {
                continue;
            }
            passed++;
            var java = Pattern.compile(regex);
            var re2 = com.google.re2j.Pattern.compile(regex);
            assertThat(re2.programSize()).as(regex).isLessThanOrEqualTo(100);
            for (int length = 0; length < 20; length++) {
                var value = text(random, LETTERS, length % 4);
                assertThat(re2.matches(value))
                        .as("%s on '%s'", regex, value)
                        .isEqualTo(java.matcher(value).matches());
            }
        }
        assertThat(passed).isGreaterThan(1_000);
        assertThat(conditions("node-[0-9]{1,3}\\.(eu|us)\\..*").translated())
                .singleElement()
                .matches(constraint -> constraint.predicate() instanceof OfferConstraints.TextMatches);
    }

    private static AgentConditions conditions(String regex) {
        var plain = TaskSpec.ofShell("run", new Sizes(1, 0, 0), Role.DEFAULT);
        var like = new Constraint("rack", Constraint.Operator.LIKE, Optional.of(regex), false);
        var spec = new TaskSpec(
                plain.command(),
                plain.env(),
                plain.fetch(),
                plain.user(),
                plain.executor(),
                plain.container(),
                plain.network(),
                plain.sizes(),
                plain.claim(),
                List.of(like),
                plain.secrets(),
                Collections.emptySortedMap(),
                MachineChoice.DEFAULT,
                TaskOptions.NONE);
        return new AgentConditions(spec, 1, List.of());
    }

    private static boolean isValid(String regex) {
        try {
            return Pattern.compile(regex).pattern().equals(regex);
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    private static String text(Random random, List<String> parts, int length) {
        return random.ints(length, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
    }
}
