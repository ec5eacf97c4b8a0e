package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.engine.state.Sight;
import io.moorage.master.server.Csv;
import io.moorage.master.usage.EvictionLog;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageSums;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.BlockSection;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.ListQuery;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reports on a period: resource-hours and oversized requests. Thread-safe; its queries block. */
public final class UsageReports {
    private final UsageStore store;
    private volatile Optional<Prices> configured = Optional.empty();
    /** Searching, sorting and paging ask for the same blocks again. */
    private volatile SoftReference<UsageStore.Sum> lastSum =
            new SoftReference<>(new UsageStore.Sum(List.of(), new UsageSums()));

    /** A finished report, as one page of JSON or as all rows in CSV. */
    public record Report(Supplier<ObjectNode> json, Supplier<String> csv) {}

    private record Request(TimeRange range, UsageFilter filter, Optional<Prices> prices, Sight sight) {}

    private record Selection(Map<RowName, Usage> rows, ObjectNode heading) {
        <T> Report report(ListQuery<T> query, List<T> items, Function<T, ObjectNode> render, Csv csv) {
            return new Report(
                    () -> heading.deepCopy().setAll(query.page(items, render)),
                    () -> csv.write(
                            query.all(items).map(item -> render.apply(item).<ObjectNode>setAll(heading))));
        }
    }

    public UsageReports(UsageStore store) {
        this.store = store;
    }

    /** Sets the prices of requests that give none. */
    public void setPrices(Prices prices) {
        configured = Optional.of(prices);
    }

    public Report hours(UsageParameters parameters, Sight sight, Instant now) {
        boolean byRole = parameters.choice("by", "workload", "role").equals("role");
        var request = request(parameters, sight, now);
        var query = HoursRow.LISTING.parse(parameters.unread());
        var selection = select(
                request, byRole && request.filter().fitsSummary(), byRole ? RowName::ofRole : RowName::ofWorkload);
        var total = selection.rows().values().stream().reduce(Usage.NONE, Usage::plus);
        selection.heading().set("totals", new HoursRow(RowName.NONE, total, request.prices()).json());
        var rows = selection.rows().entrySet().stream()
                .map(row -> new HoursRow(row.getKey(), row.getValue(), request.prices()))
                .toList();
        return selection.report(query, rows, HoursRow::json, HoursRow.CSV);
    }

    public Report oversized(UsageParameters parameters, Sight sight, Instant now) {
        var request = request(parameters, sight, now);
        var query = OversizedRow.LISTING.parse(parameters.unread());
        var selection = select(request, false, RowName::ofPart);
        var rows = selection.rows().entrySet().stream()
                .flatMap(row -> OversizedRow.of(row.getKey(), row.getValue(), request.prices()).stream())
                .toList();
        return selection.report(query, rows, OversizedRow::json, OversizedRow.CSV);
    }

    /** Compares the pool with separate clusters; see {@link Savings}. */
    public ObjectNode savings(UsageParameters parameters, EvictionLog log, Sight sight, Instant now) {
        var request = request(parameters, sight, now);
        if (!request.filter().fitsSummary()) {
            throw new IllegalArgumentException("Savings compare roles, so they take no 'owner', 'kind' or 'workload'.");
        }
        var query = Savings.LISTING.parse(parameters.unread());
        var range = request.range();
        var step = store.resolution(range.from(), range.now());
        var evicted = RecentEvictions.select(log, sight, request.filter(), Optional.empty()).stream()
                .filter(row ->
                        row.at().toEpochMilli() >= range.from() && row.at().toEpochMilli() < range.to())
                .collect(Collectors.summarizingDouble(EvictionLog.Entry::lostCpuSeconds));
        return store.query(range.from(), Math.min(range.to(), range.now()), range.now(), step, blocks -> {
            var savings = new Savings(request.filter(), sight, request.prices());
            blocks.stream()
                    .collect(
                            Collectors.groupingBy(block -> step.start(block.from()), TreeMap::new, Collectors.toList()))
                    .values()
                    .forEach(parts -> savings.add(store.sum(parts, BlockSection.SUMMARY::equals)));
            return heading(request, blocks)
                    .put("stepSeconds", step.millis() / 1000)
                    .put("evictions", evicted.getCount())
                    .put("lostCpuSeconds", UsageJson.rounded(evicted.getSum()))
                    .setAll(savings.json(query));
        });
    }

    private Request request(UsageParameters parameters, Sight sight, Instant now) {
        return new Request(
                TimeRange.of(parameters, now),
                UsageFilter.of(parameters),
                parameters.take("prices").map(Prices::parse).or(() -> configured),
                sight);
    }

    private Selection select(Request request, boolean summary, Function<UsageKey, RowName> grouping) {
        var range = request.range();
        var section = summary
                ? Optional.of(BlockSection.SUMMARY)
                : request.filter().workload().map(BlockSection::ofWorkload);
        var sum = store.query(
                range.from(),
                range.to(),
                range.now(),
                Resolution.DAY,
                blocks -> section.isPresent() ? store.sum(blocks, section.get()::equals) : sumOfWorkloads(blocks));
        var rows = new HashMap<RowName, Usage>();
        request.filter()
                .select(sum.sums(), request.sight())
                .forEach((key, usage) -> rows.merge(grouping.apply(key), usage, Usage::plus));
        return new Selection(rows, heading(request, sum.blocks()));
    }

    private UsageStore.Sum sumOfWorkloads(List<Block> blocks) {
        var sum = lastSum.get();
        if (sum == null || !sum.blocks().equals(blocks)) {
            sum = store.sum(blocks, name -> name.startsWith(BlockSection.WORKLOADS));
            lastSum = new SoftReference<>(sum);
        }
        return sum;
    }

    private static ObjectNode heading(Request request, List<Block> blocks) {
        long from =
                blocks.isEmpty() ? request.range().from() : blocks.getFirst().from();
        long to = blocks.isEmpty() ? request.range().to() : blocks.getLast().to();
        long recorded = blocks.stream().mapToLong(Block::recordedMillis).sum();
        var json = JsonText.object()
                .put("from", Instant.ofEpochMilli(from).toString())
                .put("to", Instant.ofEpochMilli(to).toString())
                .put("recordedSeconds", recorded / 1000.0)
                .put("unrecordedSeconds", (to - from - recorded) / 1000.0);
        request.prices()
                .ifPresent(prices ->
                        json.set("prices", UsageJson.all(prices.perHour()).put("currency", prices.currency())));
        return json;
    }
}
