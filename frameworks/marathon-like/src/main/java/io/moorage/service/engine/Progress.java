package io.moorage.service.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of one app in a deployment.
 *
 * @param available the instances of the new configuration that have worked for {@code minHealthySeconds}
 * @param goal the number of canaries, or else of instances
 * @param best the highest value of {@code available} so far; exceeding it extends the deadline
 */
public record Progress(int available, int goal, boolean complete, int best, Optional<Instant> deadline) {
    static final Progress NONE = new Progress(0, 1, false, 0, Optional.empty());

    public boolean reached() {
        return available >= goal;
    }

    Progress extended(Duration time) {
        return new Progress(available, goal, complete, best, deadline.map(at -> at.plus(time)));
    }

    /** Returns the progress after a plan, given the time allowed for the next instance, or 0 for no limit. */
    Progress after(Plan plan, int seconds, Instant now) {
        var due = seconds == 0 || plan.available() >= plan.goal()
                ? Optional.<Instant>empty()
                : deadline.filter(at -> plan.available() <= best).or(() -> Optional.of(now.plusSeconds(seconds)));
        return new Progress(plan.available(), plan.goal(), plan.complete(), Math.max(best, plan.available()), due);
    }
}
