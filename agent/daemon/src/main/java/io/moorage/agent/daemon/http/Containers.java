package io.moorage.agent.daemon.http;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.Resources;
import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** The containers that run, and what each uses now. */
final class Containers {
    private static final long BYTES_PER_MIB = 1024 * 1024;

    private final ThisAgent agent;
    private final Supplier<LongFunction<SortedMap<String, Number>>> usage;

    Containers(ThisAgent agent, Supplier<LongFunction<SortedMap<String, Number>>> usage) {
        this.agent = agent;
        this.usage = usage;
    }

    /** Returns the executors that have a process, or whose task group has one. */
    List<ExecutorView> running() {
        return ExecutorView.all(agent, agent.image().get()).stream()
                .filter(executor ->
                        executor.pid().isPresent() || !executor.members().isEmpty())
                .toList();
    }

    /** Begins to measure: what each task uses, by Mesos' names, sorted. Limits are what it was given. */
    Function<ExecutorView, SortedMap<String, Number>> statistics() {
        var look = usage.get();
        return executor -> statistics(executor, look);
    }

    private static SortedMap<String, Number> statistics(
            ExecutorView executor, LongFunction<SortedMap<String, Number>> look) {
        var statistics = executor.members().isEmpty()
                ? new TreeMap<String, Number>(look.apply(executor.pid().orElse(0L)))
                : total(executor.members().stream()
                        .map(member -> look.apply(member.pid().orElseThrow()))
                        .toList());
        var given = executor.resources().flattened();
        double mem = given.units(Resources.MEM);
        statistics.put("cpus_soft_limit", given.units(Resources.CPUS));
        statistics.put("mem_limit_bytes", (long) (mem * BYTES_PER_MIB));
        statistics.put("mem_soft_limit_bytes", (long) (mem * BYTES_PER_MIB));
        statistics.put("timestamp", StatusMessages.seconds(Instant.now()));
        return statistics;
    }

    /** Adds up the members of a task group. Each reports the traffic of the network that they share. */
    static SortedMap<String, Number> total(List<SortedMap<String, Number>> members) {
        var total = new TreeMap<String, Number>();
        for (var member : members) {
            member.forEach((name, value) ->
                    total.merge(name, value, name.startsWith("net_") ? (first, other) -> first : Containers::sum));
        }
        if (!members.stream().allMatch(member -> member.containsKey("cpus_limit"))) {
            total.remove("cpus_limit");
        }
        return total;
    }

    private static Number sum(Number one, Number other) {
        if (one instanceof Double || other instanceof Double) {
            return one.doubleValue() + other.doubleValue();
        }
        return one.longValue() + other.longValue();
    }

    /** Which container it is, and its first process. */
    static Message status(ExecutorView executor) {
        return newMessage("ContainerStatus")
                .set(
                        "container_id",
                        newMessage("ContainerID")
                                .set("value", executor.containerId())
                                .set(
                                        "parent",
                                        executor.parentId().map(parent -> StatusMessages.id("ContainerID", parent)))
                                .build())
                .set("executor_pid", executor.pid())
                .build();
    }
}
