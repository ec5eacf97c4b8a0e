package io.moorage.master.usage.history;

import io.moorage.codec.VersionedCodec;
import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageSums;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One entry of a block's zip file. Rows are spread over sections by hash, so that a plot decodes few of them. */
public record BlockSection(List<Row> workloads, Map<String, AgentUsage> agents) {
    public static final VersionedCodec<BlockSection> CODEC =
            new VersionedCodec<>("A usage history file", 1, BlockSection.class);

    /** The section with one row for each owner and one for all agents. It repeats what the other sections hold. */
    public static final String SUMMARY = "summary";

    public static final String WORKLOADS = "workloads-";
    private static final int SHARDS = 32;

    /** The usage of one account. */
    public record Row(UsageKey key, Usage usage) {}

    public static String ofWorkload(String workload) {
        return WORKLOADS + Math.floorMod(UsageKey.workflowOf(workload).hashCode(), SHARDS);
    }

    public static String ofAgent(String agentId) {
        return "agents-" + Math.floorMod(agentId.hashCode(), SHARDS);
    }

    /** Returns the sections by name. */
    static Map<String, BlockSection> split(UsageSums sums) {
        var summary = new UsageSums();
        var shards = new HashMap<>(Map.of(SUMMARY, summary));
        sums.workloads().forEach((key, usage) -> {
            shards.computeIfAbsent(ofWorkload(key.workload()), name -> new UsageSums())
                    .add(key, usage);
            summary.add(UsageKey.others(key.owner()), usage);
        });
        sums.agents().forEach((id, usage) -> {
            shards.computeIfAbsent(ofAgent(id), name -> new UsageSums()).add(id, usage);
            summary.add("", usage);
        });
        var sections = new TreeMap<String, BlockSection>();
        shards.forEach((name, shard) -> sections.put(
                name,
                new BlockSection(
                        shard.workloads().entrySet().stream()
                                .map(row -> new Row(row.getKey(), row.getValue()))
                                .toList(),
                        shard.agents())));
        return sections;
    }

    void addTo(UsageSums sums) {
        workloads.forEach(row -> sums.add(row.key(), row.usage()));
        agents.forEach(sums::add);
    }
}
