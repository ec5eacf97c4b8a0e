package io.moorage.api.allocation;

import io.moorage.api.Experimental;

/**
 * A row of a plan that violates an allocation rule.
 *
 * @param row the zero-based row index
 */
@Experimental
public record PlanMistake(int row, Grant grant, PlanFault fault) {
    /** Returns a readable description of the grant and the violation. */
    @Override
    public String toString() {
        return "row %d grants %s of agent '%s' to framework '%s' in role '%s', but %s"
                .formatted(
                        row,
                        grant.part(),
                        grant.agentId().value(),
                        grant.frameworkId().value(),
                        grant.role().value(),
                        fault.sentence());
    }
}
