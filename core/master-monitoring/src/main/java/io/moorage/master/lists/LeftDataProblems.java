package io.moorage.master.lists;

import io.moorage.engine.notice.Subject;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.DiskAccount;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the data that services have left on an agent outside of volumes. Each service has one problem for each agent. */
final class LeftDataProblems {
    private static final int PLACES_SHOWN_MAX = 10;

    private LeftDataProblems() {}

    static List<Problem> of(LiveAgent agent, Viewer viewer) {
        return agent.disk().stream()
                .flatMap(account -> account.leftData().stream())
                .filter(left -> viewer.seesTasks(left.framework(), left.role()))
                .collect(Collectors.groupingBy(DiskAccount.LeftData::workload))
                .values()
                .stream()
                .map(left -> problem(agent, left))
                .toList();
    }

    private static Problem problem(LiveAgent agent, List<DiskAccount.LeftData> left) {
        var places = left.stream()
                .limit(PLACES_SHOWN_MAX)
                .map(LeftDataProblems::place)
                .collect(Collectors.joining(" "));
        var more =
                left.size() > PLACES_SHOWN_MAX ? " There are %d more.".formatted(left.size() - PLACES_SHOWN_MAX) : "";
        return new Problem(
                false,
                "data",
                new Subject(Subject.Type.AGENT, agent.id().value()),
                "Service '%s' has left data on agent '%s'"
                        .formatted(left.getFirst().workload(), agent.info().hostname()),
                places + more + " Copy what you need on that host. To keep future data, declare a volume at its path.");
    }

    private static String place(DiskAccount.LeftData left) {
        return "%s is in Docker's volume '%s' until %s."
                .formatted(
                        (left.superseded()
                                        ? "What an earlier task wrote to '%s', and its successor lacks,"
                                        : "What a stopped instance wrote to '%s'")
                                .formatted(left.path()),
                        left.volume(),
                        left.until().truncatedTo(ChronoUnit.SECONDS));
    }
}
