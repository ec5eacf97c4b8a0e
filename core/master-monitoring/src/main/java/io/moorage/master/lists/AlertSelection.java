package io.moorage.master.lists;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.engine.notice.Subject;
import io.moorage.engine.state.ClusterState;
import io.moorage.master.alerts.Findings;
import io.moorage.master.workloads.WorkloadIndex;
import io.moorage.master.workloads.WorkloadRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the problems that are sent to the operator's webhook. */
final class AlertSelection {
    private AlertSelection() {}

    /** Returns the problems, and which subjects cannot be checked now. {@code pluginsLoaded} is false while kinds may be missing. */
    static Findings of(
            List<Problem> problems,
            ClusterState state,
            WorkloadIndex.Result workloads,
            boolean pluginsLoaded,
            Instant now) {
        var unknown = new HashSet<List<String>>();
        var roles = new HashMap<Subject, Role>();
        workloads.rows().forEach(row -> roles.put(row.subject(), row.role()));
        var found = new ArrayList<Findings.Finding>();
        var recovered = workloads.rows().stream().flatMap(row -> new RunProblems(row, now).recovered().stream());
        for (var problem : Stream.concat(problems.stream(), recovered).toList()) {
            var subject = problem.subject();
            boolean unreachableVolume =
                    subject.type() == Subject.Type.VOLUME && problem.alertKey().isEmpty();
            if (unreachableVolume || problem.alertKey().equals(Problem.CONNECTION)) {
                unknown.add(List.of(subject.type().label(), subject.id()));
            }
            if (!problem.alertKey().isEmpty()) {
                found.add(new Findings.Finding(
                        problem.alertKey(),
                        problem.critical(),
                        problem.type(),
                        subject,
                        problem.title(),
                        problem.message(),
                        roleOf(subject, roles, state).map(SharedLimit::team)));
            }
        }
        var workload = Subject.Type.WORKLOAD.label();
        // A new deployment does not end an outage, and neither does an instance whose agent has not reported to this
        // leader.
        workloads.rows().stream()
                .filter(row -> row.isDownService()
                        || (row.obstacles().has("unreachable")
                                && !state.live().awaited().isEmpty()))
                .forEach(row -> unknown.add(List.of(workload, row.id())));
        var listed = workloads.rows().stream().map(WorkloadRow::id).collect(Collectors.toSet());
        boolean incomplete = !workloads.unavailable().isEmpty() || !pluginsLoaded;
        return new Findings(
                found,
                alert -> unknown.contains(List.of(alert.subjectType(), alert.subject()))
                        || (incomplete && alert.subjectType().equals(workload) && !listed.contains(alert.subject())));
    }

    private static Optional<Role> roleOf(Subject subject, Map<Subject, Role> ofWorkloads, ClusterState state) {
        if (subject.type() == Subject.Type.VOLUME) {
            return Optional.of(new Role(subject.id().substring(0, subject.id().lastIndexOf('/'))));
        }
        if (subject.type() == Subject.Type.FRAMEWORK) {
            return state.decided()
                    .framework(new FrameworkId(subject.id()))
                    .flatMap(framework -> framework.info().roles().stream().min(Role.BY_TREE));
        }
        return Optional.ofNullable(ofWorkloads.get(subject));
    }
}
