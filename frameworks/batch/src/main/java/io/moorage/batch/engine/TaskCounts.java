package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.SortedMap;
import java.util.TreeMap;

/** A counter of a rare event for each task of a job. The total includes the tasks beyond {@link #TASKS_MAX}. */
public final class TaskCounts {
    /** Keeps the job's stored record small. */
    static final int TASKS_MAX = 2_000;

    private final SortedMap<Integer, Integer> byOrdinal = new TreeMap<>();
    private int total;

    public int total() {
        return total;
    }

    public int of(int ordinal) {
        return byOrdinal.getOrDefault(ordinal, 0);
    }

    void add(int ordinal) {
        total++;
        if (byOrdinal.size() < TASKS_MAX || byOrdinal.containsKey(ordinal)) {
            byOrdinal.merge(ordinal, 1, Integer::sum);
        }
    }

    /** Resets a task's count, and returns whether it had one. */
    boolean reset(int ordinal) {
        total -= of(ordinal);
        return byOrdinal.remove(ordinal) != null;
    }

    void write(ObjectNode record, String field) {
        if (total > 0) {
            var tasks = record.putObject(field).put("total", total).putObject("tasks");
            byOrdinal.forEach((ordinal, count) -> tasks.put(ordinal.toString(), count));
        }
    }

    void read(JsonNode json) {
        total = json.path("total").asInt();
        json.path("tasks").forEachEntry((ordinal, count) -> byOrdinal.put(Integer.valueOf(ordinal), count.asInt()));
    }
}
