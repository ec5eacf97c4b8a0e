package io.moorage.engine.state;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.link.RunningExecutor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiConsumer;

/** The resources that one active task or one executor holds. */
public record ResourceUse(FrameworkId frameworkId, Role role, Resources resources) {
    public static ResourceUse of(LiveTask task) {
        return new ResourceUse(
                task.key().frameworkId(), task.role(), task.info().resources());
    }

    /**
     * Returns the uses of the active ones among these tasks, which have the same framework and role. Plain resources become one sum of
     * their scalars. The others stay apart, because tasks may share them.
     */
    public static List<ResourceUse> summed(List<LiveTask> tasks) {
        var uses = new ArrayList<ResourceUse>();
        var sums = new HashMap<String, long[]>();
        BiConsumer<String, Value> add = (name, value) -> {
            if (value instanceof Value.Scalar scalar) {
                sums.computeIfAbsent(name, absent -> new long[1])[0] += scalar.thousandths();
            }
        };
        for (var task : tasks) {
            var resources = task.info().resources();
            if (task.latest().terminal()) {
                continue;
            }
            if (resources.special().isEmpty()) {
                resources.byName().forEach(add);
            } else {
                uses.add(of(task));
            }
        }
        if (!sums.isEmpty()) {
            var amounts = new HashMap<String, Value.Scalar>();
            sums.forEach((name, sum) -> amounts.put(name, new Value.Scalar(sum[0])));
            var first = tasks.getFirst();
            uses.add(new ResourceUse(first.key().frameworkId(), first.role(), Resources.of(amounts)));
        }
        return List.copyOf(uses);
    }

    public static ResourceUse of(RunningExecutor executor) {
        return new ResourceUse(
                executor.frameworkId(), executor.role(), executor.info().resources());
    }
}
