package io.moorage.master.usage.report;

import io.moorage.api.Role;
import io.moorage.engine.state.Sight;
import io.moorage.master.parts.Parts;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageOwner;
import io.moorage.master.usage.UsageSums;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The accounts that a request selects. A role includes its sub-roles, and a workflow its steps. */
record UsageFilter(
        Optional<Role> role,
        Optional<String> kind,
        Optional<String> workload,
        Optional<Parts> parts,
        Set<String> withSteps) {
    static UsageFilter of(UsageParameters parameters) {
        return new UsageFilter(
                parameters.take("role").map(Role::new),
                parameters.take("kind"),
                parameters.take("workload"),
                parameters.takeParts(),
                parameters.withSteps());
    }

    boolean matches(UsageKey key) {
        var family = withSteps.contains(key.kind()) ? UsageKey.workflowOf(key.workload()) : key.workload();
        return role.map(above -> (key.owner().role() + "/").startsWith(above.value() + "/"))
                        .orElse(true)
                && kind.map(key.kind()::equals).orElse(true)
                && workload.map(name -> name.equals(key.workload()) || name.equals(family))
                        .orElse(true)
                && parts.map(selected -> selected.contains(key.kind(), family)).orElse(true);
    }

    /** Returns whether the rows of owners are enough to apply this filter. */
    boolean fitsSummary() {
        return kind.isEmpty() && workload.isEmpty() && parts.isEmpty();
    }

    /** Returns the matching rows that the viewer may see. */
    Map<UsageKey, Usage> select(UsageSums sums, Sight sight) {
        var visible = new HashMap<UsageOwner, Boolean>();
        var rows = new HashMap<>(sums.workloads());
        rows.keySet()
                .removeIf(
                        key -> !matches(key) || !visible.computeIfAbsent(key.owner(), owner -> owner.visibleTo(sight)));
        return rows;
    }
}
