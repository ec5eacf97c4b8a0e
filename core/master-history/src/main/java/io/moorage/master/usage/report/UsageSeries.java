package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.engine.state.Sight;
import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.BlockSection;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The mean allocation and use over time of the cluster, a role, a workload or an agent. */
public final class UsageSeries {
    private final TimeRange range;
    private final UsageFilter filter;
    private final Optional<String> agent;
    private final Sight sight;

    /** The sums of one step, of which {@code seconds} were recorded. */
    private record Point(long time, double seconds, Usage usage, AgentUsage agents) {}

    public UsageSeries(UsageParameters parameters, Sight sight, Instant now) {
        this.sight = sight;
        range = TimeRange.of(parameters, now);
        filter = UsageFilter.of(parameters);
        agent = parameters.take("agent");
        if (!parameters.unread().isEmpty()
                || (agent.isPresent() && filtered())
                || (filter.kind().isPresent() && filter.workload().isEmpty())) {
            throw new IllegalArgumentException(
                    "A series takes 'from', 'to', and either 'agent' or any of 'role', 'owner' and 'workload'. 'kind' needs 'workload'.");
        }
    }

    /** Returns whether the viewer may read the series. That of an agent sums the tasks of all roles. */
    public boolean permitted() {
        return agent.isEmpty() || sight.equals(Sight.ALL);
    }

    /** Reads the series as parallel arrays, with null where a value is unknown. Blocks. */
    public ObjectNode read(UsageStore store) {
        var step = store.resolution(range.from(), range.now());
        var points = store.query(
                range.from(),
                Math.min(range.to(), range.now()),
                range.now(),
                step,
                blocks -> points(store, blocks, step));
        var json = JsonText.object().put("stepSeconds", step.millis() / 1000);
        var times = json.putArray("times");
        points.forEach(point -> times.add(point.time() / 1000));
        json.put(
                "coverage",
                UsageJson.rounded(points.stream()
                        .map(Point::usage)
                        .reduce(Usage.NONE, Usage::plus)
                        .coverage()));
        json.set("cpus", lines(points, Quantities::cpus, true));
        json.set("mem", lines(points, Quantities::mem, true));
        json.set("disk", lines(points, Quantities::disk, false));
        json.set("gpus", lines(points, Quantities::gpus, false));
        return json;
    }

    private boolean filtered() {
        return filter.role().isPresent() || !filter.fitsSummary();
    }

    private List<Point> points(UsageStore store, List<Block> blocks, Resolution step) {
        if (blocks.isEmpty()) {
            return List.of();
        }
        var section = agent.map(BlockSection::ofAgent)
                .or(() -> filter.workload().map(BlockSection::ofWorkload))
                .orElse(BlockSection.SUMMARY);
        Predicate<String> sections =
                filter.parts().isPresent() ? name -> name.startsWith(BlockSection.WORKLOADS) : section::equals;
        var byStep = blocks.stream().collect(Collectors.groupingBy(block -> step.start(block.from())));
        var points = new ArrayList<Point>();
        for (long time = step.start(blocks.getFirst().from());
                time < blocks.getLast().to();
                time += step.millis()) {
            var sum = store.sum(byStep.getOrDefault(time, List.of()), sections);
            var agents = sum.sums().agents().getOrDefault(agent.orElse(""), AgentUsage.NONE);
            var usage = agent.isPresent()
                    ? agents.usage()
                    : filter.select(sum.sums(), sight).values().stream().reduce(Usage.NONE, Usage::plus);
            points.add(new Point(
                    time, sum.blocks().stream().mapToLong(Block::recordedMillis).sum() / 1000.0, usage, agents));
        }
        return points;
    }

    private ObjectNode lines(List<Point> points, ToDoubleFunction<Quantities> resource, boolean measurable) {
        var json = JsonText.object();
        line(
                json.putArray("allocated"),
                points,
                point -> resource.applyAsDouble(point.usage().regular()));
        lineUnlessZero(
                json,
                "revocable",
                points,
                point -> resource.applyAsDouble(point.usage().revocable()));
        if (measurable) {
            line(
                    json.putArray("used"),
                    points,
                    point -> point.usage().unmeasured()
                            ? Double.NaN
                            : resource.applyAsDouble(point.usage().used()));
        }
        if (sight.equals(Sight.ALL) && !filtered()) {
            line(
                    json.putArray("capacity"),
                    points,
                    point -> resource.applyAsDouble(point.agents().capacity()));
            lineUnlessZero(
                    json,
                    "reclaimed",
                    points,
                    point -> resource.applyAsDouble(point.agents().reclaimed()));
        }
        return json;
    }

    private static void lineUnlessZero(ObjectNode json, String name, List<Point> points, ToDoubleFunction<Point> area) {
        if (points.stream().anyMatch(point -> area.applyAsDouble(point) > 0)) {
            line(json.putArray(name), points, area);
        }
    }

    private static void line(ArrayNode values, List<Point> points, ToDoubleFunction<Point> area) {
        for (var point : points) {
            double mean = area.applyAsDouble(point) / point.seconds();
            if (Double.isFinite(mean)) {
                values.add(Math.rint(mean * 1e4) / 1e4);
            } else {
                values.addNull();
            }
        }
    }
}
