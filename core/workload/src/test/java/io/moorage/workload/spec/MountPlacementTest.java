package io.moorage.workload.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.VolumeMount;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.Constraint.Operator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MountPlacementTest {
    private static final TaskSpec PLAIN = TaskSpec.ofShell("true", new Sizes(1, 64, 0), Role.DEFAULT);

    @Test
    void shouldPassOnEveryRuleThatDependsOnOtherTasks() {
        var spec = PLAIN.withConstraint(constraint("hostname", Operator.UNIQUE, ""))
                .withConstraint(constraint("shelf", Operator.MAX_PER, "1"))
                .withConstraint(constraint("rack", Operator.MAX_PER, "2"))
                .withConstraint(constraint("hall", Operator.CLUSTER, ""))
                .withConstraint(constraint("disk", Operator.CLUSTER, "ssd"))
                .withConstraint(constraint("@zone", Operator.GROUP_BY, ""))
                .withConstraint(constraint("row", Operator.GROUP_BY, "3"));
        var excluded = List.of(new AgentId("a"));

        var placement = MountPlacement.of("db", spec, excluded);

        assertThat(placement.distinct()).containsExactly("hostname", "shelf");
        assertThat(placement.rules())
                .isEqualTo(new VolumeMount.Rules(
                        excluded,
                        new TreeMap<>(Map.of("rack", 2)),
                        List.of("hall"),
                        new TreeMap<>(Map.of("@zone", 0, "row", 3))));
    }

    @Test
    void shouldAddNothingForATaskWithoutSuchRules() {
        assertThat(MountPlacement.of("db", PLAIN, List.of()).further()).isEmpty();
    }

    private static Constraint constraint(String field, Operator operator, String value) {
        return new Constraint(field, operator, Optional.of(value).filter(text -> !text.isEmpty()), true);
    }
}
