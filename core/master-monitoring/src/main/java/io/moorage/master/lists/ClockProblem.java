package io.moorage.master.lists;

import io.moorage.api.AgentId;
import io.moorage.engine.notice.Subject;
import io.moorage.master.peers.MasterAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts whose clocks differ from the leader's, each with how far it is ahead. They are one problem, because a wrong
 * clock on the leader makes every host differ.
 */
public record ClockProblem(Supplier<Map<MasterAddress, Duration>> standbys, Supplier<Map<AgentId, Duration>> agents) {
    private static final int LISTED_MAX = 5;

    Optional<Problem> find(Function<AgentId, String> hostname) {
        var hosts = Stream.concat(
                        describe(standbys.get(), master -> "master " + master),
                        describe(agents.get(), agent -> "agent '%s'".formatted(hostname.apply(agent))))
                .toList();
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        var listed = hosts.stream().limit(LISTED_MAX).collect(Collectors.joining(", "));
        var more = hosts.size() > LISTED_MAX ? ", and %d more differ".formatted(hosts.size() - LISTED_MAX) : "";
        return Optional.of(new Problem(
                false,
                "clock",
                Subject.CLUSTER,
                "The hosts' clocks differ",
                "Compared with the leader, %s%s. Schedules, tokens and certificates depend on the time. Check the time service on those hosts and on the leader."
                        .formatted(listed, more)));
    }

    private static <T> Stream<String> describe(Map<T, Duration> offsets, Function<T, String> name) {
        return offsets.entrySet().stream()
                .map(host -> "%s is %d s %s"
                        .formatted(
                                name.apply(host.getKey()),
                                host.getValue().abs().plusMillis(500).toSeconds(),
                                host.getValue().isNegative() ? "behind" : "ahead"))
                .sorted();
    }
}
