package io.moorage.postgres;

import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.operator.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The members as one call of the operator sees them. Decisions rest on recent reports, never on the stored roles. */
record Members(String systemId, List<ChildInstance> instances, List<Report> reports) {
    private static final long MIB = 1 << 20;

    /** The greatest age of the reports on which a planned stop rests. */
    private static final Duration RECENT = Duration.ofSeconds(3);

    /** A member is silent while it runs another command, and after a failover of the master. */
    private static final Duration STARTING_MAX = Duration.ofSeconds(30);

    static Members of(Status status, Context context) {
        var instances = context.children().stream()
                .filter(child -> child.id().equals(MemberService.id(context)))
                .flatMap(child -> child.instances().stream())
                .toList();
        var slow = read(status, instances, false, context);
        boolean calm = status.switchover().isEmpty()
                && slow.primary().isPresent()
                && (status.members().size() == 1 || slow.sync().isPresent())
                && status.members().stream().noneMatch(member -> member.is(Status.Member.STARTING))
                && instances.stream().allMatch(one -> one.stop().isEmpty())
                && slow.reports().stream()
                        .allMatch(report -> report.json().path("steady").asBoolean()
                                && report.age().compareTo(Report.EVERY.plus(RECENT)) < 0);
        return calm ? slow : read(status, instances, true, context);
    }

    private static Members read(Status status, List<ChildInstance> instances, boolean often, Context context) {
        return new Members(
                status.systemId(),
                instances,
                instances.stream()
                        .flatMap(one -> Report.of(one, often, context).stream())
                        .toList());
    }

    Optional<Report> report(int index) {
        return reports.stream().filter(report -> report.index() == index).findFirst();
    }

    List<ChildInstance> at(int index) {
        return instances.stream()
                .filter(one ->
                        one.index().equals(Optional.of(index)) && !one.ports().isEmpty())
                .toList();
    }

    /** Returns the instances that a member's name leads to. Clients must not reach another database's data. */
    List<ChildInstance> named(int index) {
        return report(index).filter(report -> report.hasOtherData(systemId)).isPresent() ? List.of() : at(index);
    }

    List<ChildInstance> withRole(List<Status.Member> described, String... roles) {
        return described.stream()
                .filter(member -> member.is(roles))
                .flatMap(member -> named(member.index()).stream())
                .toList();
    }

    /** A former primary may not know yet that it is none. */
    Optional<Report> primary() {
        return reports.stream()
                .filter(report -> report.timeline() > 0 && !report.hasOtherData(systemId))
                .max(Comparator.comparingInt(Report::timeline));
    }

    /** Returns the standby that has every commit. */
    Optional<Report> sync() {
        return primary()
                .flatMap(primary -> reports.stream()
                        .filter(report -> streams(report)
                                && primary.json().path("sync").asText().equals(report.name()))
                        .findFirst());
    }

    boolean streams(Report report) {
        return primary()
                .filter(primary -> primary.json().path("lag").has(report.name()))
                .isPresent();
    }

    /** Returns whether the member is the primary or follows it, and is not being stopped. */
    boolean works(int index) {
        return report(index)
                .filter(report -> report.instance().ready()
                        && (streams(report) || primary().equals(Optional.of(report))))
                .isPresent();
    }

    boolean isRecent() {
        return reports.stream().allMatch(report -> report.age().compareTo(RECENT) < 0);
    }

    /** Returns how many members must run. One that still votes in etcd cannot go, whatever the definition says. */
    int count(Postgres postgres, Status status) {
        var stored = reports.stream().filter(any -> status.systemId().isEmpty()).flatMapToInt(Report::voters);
        var voters = primary()
                .map(Report::voters)
                .orElseGet(() ->
                        IntStream.concat(stored, IntStream.of(status.members().size() - 1)));
        return Math.max(postgres.instances(), voters.max().orElse(0) + 1);
    }

    Status.Member describe(int index, Status status, Instant now) {
        var before = status.members().stream()
                .filter(member -> member.index() == index)
                .findFirst();
        var instance =
                report(index).map(Report::instance).or(() -> at(index).stream().findFirst());
        var task = instance.map(one -> one.task().value()).orElse("");
        var role = report(index)
                .flatMap(this::role)
                .orElseGet(
                        () -> before.map(old -> silentRole(old, instance, now)).orElse(Status.Member.STARTING));
        long lag = report(index)
                .flatMap(report -> primary()
                        .map(primary ->
                                primary.json().path("lag").path(report.name()).asLong()))
                .orElse(0L);
        return new Status.Member(
                index,
                task,
                instance.map(ChildInstance::host).orElse(""),
                role,
                lag / MIB * MIB,
                before.filter(old -> old.is(role)).map(Status.Member::since).orElse(now));
    }

    private Optional<String> role(Report report) {
        if (primary().equals(Optional.of(report))) {
            return Optional.of(Status.Member.PRIMARY);
        } else if (sync().equals(Optional.of(report))) {
            return Optional.of(Status.Member.SYNC);
        }
        boolean readable = primary().isEmpty()
                && report.json().path("running").asBoolean()
                && !report.json().path("leader").asText().equals(report.name());
        return Optional.of(streams(report) || readable ? Status.Member.REPLICA : Status.Member.STARTING);
    }

    private String silentRole(Status.Member old, Optional<ChildInstance> instance, Instant now) {
        boolean runs = instance.filter(one -> one.ready() && one.task().value().equals(old.task()))
                .isPresent();
        boolean followed = primary()
                .map(primary -> primary.json()
                        .path("lag")
                        .has(primary.json().at("/voters/" + old.index()).asText()))
                .orElse(true);
        // A primary that only the masters cannot reach keeps its name.
        boolean leads = old.is(Status.Member.PRIMARY)
                && reports.stream()
                        .anyMatch(
                                report -> report.json().path("leader").asText().startsWith("m" + old.index()));
        if (leads && primary().isEmpty()) {
            return old.role();
        } else if (runs
                && followed
                && !old.is(Status.Member.STARTING)
                && !(old.is(Status.Member.PRIMARY) && primary().isPresent())) {
            return old.role();
        }
        boolean overdue =
                old.is(Status.Member.STARTING) && now.isAfter(old.since().plus(STARTING_MAX));
        return overdue || old.is(Status.Member.LOST) ? Status.Member.LOST : Status.Member.STARTING;
    }
}
