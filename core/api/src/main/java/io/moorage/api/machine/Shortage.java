package io.moorage.api.machine;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The tasks of one demand for which no cheaper remedy exists: they fit no free or reclaimed resources, no room is being made for them, and
 * quotas would let them start on a new machine.
 *
 * @param since as in {@link io.moorage.api.demand.Demand#since}; never in the future
 * @param expectedStart when the first of the tasks will start without a new machine at the latest, if known
 * @param together whether the tasks are a gang, for which machines are useless unless all tasks fit
 * @param options alternatives, of which one should be rented for; empty if no template fits
 */
@Experimental
public record Shortage(
        FrameworkId frameworkId,
        String demandId,
        Role role,
        Instant since,
        Optional<Instant> expectedStart,
        boolean together,
        List<Option> options) {
    public Shortage {
        options = List.copyOf(options);
    }

    /**
     * The tasks that need new machines. A gang has one option for each region, without the tasks that fit free resources in that region,
     * or one for all regions if it may span them.
     * Other demands have at most one.
     */
    @Experimental
    public record Option(List<Tasks> tasks) {
        public Option {
            tasks = List.copyOf(tasks);
        }
    }

    /**
     * Equal tasks.
     *
     * @param each the unreserved scalar resources of one task
     * @param perAgentMax how many of them may share a machine
     * @param templates the IDs of the templates that meet all requirements of these tasks and have room for one; not empty
     */
    @Experimental
    public record Tasks(Resources each, int count, int perAgentMax, List<String> templates) {
        public Tasks {
            templates = List.copyOf(templates);
        }
    }
}
