package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.engine.state.Sight;
import io.moorage.master.usage.EvictionLog;
import io.moorage.master.usage.UsageOwner;
import io.moorage.workload.list.ListQuery;
import io.moorage.workload.list.Listing;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** One request for the list of recent evictions. */
final class RecentEvictions {
    private static final Listing<EvictionLog.Entry> LISTING = new Listing<EvictionLog.Entry>(
                    "-at", Comparator.comparing(row -> row.task().taskId().value()))
            .search(row -> List.of(
                    row.task().taskId().value(),
                    row.account().workload(),
                    row.account().owner().role(),
                    row.hostname(),
                    row.cause()))
            .sort("at", EvictionLog.Entry::at);

    private final UsageFilter filter;
    private final Optional<String> agentId;
    private final ListQuery<EvictionLog.Entry> query;

    RecentEvictions(UsageParameters parameters) {
        filter = UsageFilter.of(parameters);
        agentId = parameters.take("agent");
        query = LISTING.parse(parameters.unread());
    }

    /** Returns the matching evictions that the viewer may see. */
    static List<EvictionLog.Entry> select(EvictionLog log, Sight sight, UsageFilter filter, Optional<String> agentId) {
        var visible = new HashMap<UsageOwner, Boolean>();
        return log.recent().stream()
                .filter(row -> filter.matches(row.account())
                        && agentId.map(row.agentId().value()::equals).orElse(true)
                        && visible.computeIfAbsent(row.account().owner(), owner -> owner.visibleTo(sight)))
                .toList();
    }

    ObjectNode read(EvictionLog log, Sight sight) {
        return query.page(
                select(log, sight, filter, agentId),
                row -> RowName.ofWorkload(row.account())
                        .json()
                        .put("at", row.at().toString())
                        .put("taskId", row.task().taskId().value())
                        .put("frameworkId", row.task().frameworkId().value())
                        .put("agentId", row.agentId().value())
                        .put("hostname", row.hostname())
                        .put("cause", row.cause()));
    }
}
