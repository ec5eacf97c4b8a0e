package io.moorage.master.usage.report;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.state.Sight;
import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.UsageSums;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.BlockSection;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.protocol.api.SharingApi.ShareHistory;
import io.moorage.protocol.api.SharingApi.ShareLine;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The dominant shares of roles over time, from the usage history. Revocable work counts in no share.
 *
 * <p>Points are means over at least 10 s. Custom resources and past fair shares are omitted.
 */
final class ShareSeries {
    /** A plot with more lines is unreadable. */
    static final int ROLES_MAX = 6;

    private static final Map<String, ToDoubleFunction<Quantities>> RESOURCES = Map.of(
            Resources.CPUS, Quantities::cpus,
            Resources.MEM, Quantities::mem,
            Resources.DISK, Quantities::disk,
            Resources.GPUS, Quantities::gpus);

    private final TimeRange range;
    private final UsageFilter filter;
    private final Sight sight;
    private final Set<String> excluded;

    private record Point(long seconds, Map<String, Double> shares) {}

    /** Reads the parameters. {@code excluded} names the resources that count in no share. */
    ShareSeries(UsageParameters parameters, Sight sight, Set<String> excluded, Instant now) {
        this.sight = sight;
        this.excluded = excluded;
        range = TimeRange.of(parameters, now);
        filter = new UsageFilter(
                parameters.take("role").map(Role::new), Optional.empty(), Optional.empty(), Optional.empty(), Set.of());
        if (!parameters.unread().isEmpty()) {
            throw new IllegalArgumentException("The history of shares takes only 'from', 'to' and 'role'.");
        }
    }

    /** Reads the series. Blocks. */
    ShareHistory read(UsageStore store) {
        var step = store.resolution(range.from(), range.now());
        var points = store.query(
                range.from(),
                Math.min(range.to(), range.now()),
                range.now(),
                step,
                blocks -> points(store, blocks, step));
        var totals = new TreeMap<String, Double>();
        points.forEach(point -> point.shares().forEach((role, share) -> totals.merge(role, share, Double::sum)));
        var lines = totals.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(ROLES_MAX)
                .map(Map.Entry::getKey)
                .sorted()
                .map(role -> new ShareLine(
                        role,
                        points.stream()
                                .map(point -> point.shares().getOrDefault(role, 0.0))
                                .toList()));
        return new ShareHistory(
                step.millis() / 1000, points.stream().map(Point::seconds).toList(), lines.toList(), totals.size());
    }

    private List<Point> points(UsageStore store, List<Block> blocks, Resolution step) {
        var byStep = blocks.stream()
                .collect(Collectors.groupingBy(block -> step.start(block.from()), TreeMap::new, Collectors.toList()));
        return byStep.entrySet().stream()
                .map(entry -> new Point(
                        entry.getKey() / 1000,
                        shares(store.sum(entry.getValue(), BlockSection.SUMMARY::equals)
                                .sums())))
                .toList();
    }

    private Map<String, Double> shares(UsageSums sums) {
        var capacity = sums.agents().getOrDefault("", AgentUsage.NONE).capacity();
        var allocated = new HashMap<String, Quantities>();
        filter.select(sums, sight)
                .forEach((key, usage) -> allocated.merge(key.owner().role(), usage.regular(), Quantities::plus));
        var shares = new HashMap<String, Double>();
        allocated.forEach((role, amounts) -> RESOURCES.forEach((name, resource) -> {
            double share = resource.applyAsDouble(amounts) / resource.applyAsDouble(capacity);
            if (share > 0 && Double.isFinite(share) && !excluded.contains(name)) {
                shares.merge(role, Math.rint(share * 1e4) / 1e4, Math::max);
            }
        }));
        return shares;
    }
}
