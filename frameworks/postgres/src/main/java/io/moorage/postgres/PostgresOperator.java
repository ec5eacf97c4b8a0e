package io.moorage.postgres;

import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Operator;
import io.moorage.workload.operator.OperatorHooks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pf4j.Extension;

/** The operator of databases. Patroni elects the primary; this publishes the result, and orders planned changes. */
@Extension
public final class PostgresOperator extends Operator<Postgres, Status> {
    static final String KIND = "postgres";
    static final String MAJOR_UPGRADE = """
        Major versions cannot share data. Run a second database with the new version, stop the writers, copy the data with \
        'pg_dump OLD_URL | psql NEW_URL', and give the applications the new URL.""";

    private static final String SWITCHOVER = "switchover";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long LAG_ALERT_BYTES = 256L << 20;

    public PostgresOperator() {
        super(KIND, Postgres.class, Status.FIRST);
    }

    @Override
    protected List<Action> actions() {
        var own = List.of(action(SWITCHOVER, "Make the synchronous standby the primary."));
        return Stream.of(own, Credentials.ACTIONS, Backups.ACTIONS)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    protected OperatorHooks hooks() {
        return new PostgresHooks();
    }

    @Override
    protected Status reconcile(Postgres postgres, Status status, Context context) {
        requireSameVersion(postgres, status, context);
        var members = Members.of(status, context);
        var primary = members.primary();
        var systemId = primary.map(Report::systemId).orElse(status.systemId());
        boolean switchesUser = status.switchesUser()
                || (systemId.isEmpty()
                        && members.reports().stream()
                                .anyMatch(report -> report.json().path("root").asBoolean()));
        int count = members.count(postgres, status);
        var service = context.child(
                "service", MemberService.id(context), MemberService.of(postgres, count, switchesUser, context));
        context.revert(service);
        var described = IntStream.range(0, count)
                .mapToObj(index -> members.describe(index, status, context.now()))
                .toList();
        publish(described, members, context);

        var membership = new Membership(postgres, members, context);
        if (systemId.isEmpty()) {
            membership.found(count);
        }
        boolean configured = primary.map(membership::configure).orElse(true);
        var switchover = switchover(status, members, context);
        primary.ifPresent(current -> {
            membership.grow(current);
            if (configured) {
                membership.shrink(current);
            }
            described.forEach(membership::rebuild);
            boolean complete = IntStream.range(0, count).allMatch(members::works);
            var stop = current.instance()
                    .stop()
                    .filter(planned -> complete || planned.reason() != ChildInstance.Reason.UPDATE);
            if (switchover.isPresent() || stop.isPresent() || current.index() >= postgres.instances()) {
                membership.switchOver(current);
            } else if (service.ready() && current.json().path("needsRestart").asBoolean()) {
                context.note("A parameter needs another restart to take effect. Run 'moor restart'.");
            }
        });

        // No application may log in to a new database before its commits are replicated.
        var open = primary.map(Report::instance)
                .filter(any -> Credentials.ready(status.credentials())
                        || (configured && (count == 1 || members.sync().isPresent())));
        var credentials = Credentials.advance(context, status.credentials(), open, postgres.instances());
        var backups = Backups.advance(postgres, context, status.backups(), members, systemId.isEmpty());
        var next = new Status(
                systemId,
                primary.map(report -> report.json().path("version").asInt()).orElse(status.version()),
                switchesUser,
                !configured,
                described,
                switchover,
                systemId.isEmpty() ? List.of() : faults(described, context),
                credentials,
                backups);
        setState(next, members, configured && count == postgres.instances(), context);
        context.askAgainAfter(Duration.ofSeconds(2));
        return next;
    }

    /** One member stops at a time, and the primary only as a standby. A member that does not work may stop to be repaired. */
    @Override
    protected List<ChildInstance> allowStops(List<ChildInstance> all, Status status, Context context) {
        var waiting = all.stream()
                .filter(one ->
                        !status.configuring() || one.stop().orElseThrow().reason() != ChildInstance.Reason.UPDATE)
                .toList();
        var members = Members.of(status, context);
        int count = status.members().size();
        boolean writable = members.sync().isPresent();
        var harmless = waiting.stream()
                .filter(one -> count == 1
                        || status.systemId().isEmpty()
                        || one.index().orElse(count) >= count
                        || (!writable
                                && isBroken(status.members().get(one.index().orElseThrow()), context)))
                .toList();
        return !harmless.isEmpty()
                        || !writable
                        || !members.isRecent()
                        || status.switchover().isPresent()
                ? harmless
                : waiting.stream()
                        .filter(one ->
                                !one.equals(members.primary().orElseThrow().instance()))
                        .filter(one -> IntStream.range(0, count)
                                .allMatch(index ->
                                        members.works(index) || one.index().equals(Optional.of(index))))
                        .limit(1)
                        .toList();
    }

    private static boolean isBroken(Status.Member member, Context context) {
        return member.is(Status.Member.STARTING, Status.Member.LOST)
                && context.now().isAfter(member.since().plus(PATIENCE));
    }

    private static void requireSameVersion(Postgres postgres, Status status, Context context) {
        int wanted = postgres.version().orElse(status.version());
        if (context.trial() && status.version() > 0 && wanted != status.version()) {
            throw new RejectedException(
                    409,
                    "Cannot change postgres '%s' from version %d to %d. %s"
                            .formatted(context.id(), status.version(), wanted, MAJOR_UPGRADE));
        }
    }

    /** A member's own name does not depend on its health, because etcd's peers find each other by it. */
    private static void publish(List<Status.Member> described, Members members, Context context) {
        var primary = members.withRole(described, Status.Member.PRIMARY);
        var replicas = members.withRole(described, Status.Member.SYNC, Status.Member.REPLICA);
        context.publish("", MemberService.PORT, primary);
        context.publish("replicas", MemberService.PORT, replicas.isEmpty() ? primary : replicas);
        for (int index = 0; index < MemberService.MEMBERS_MAX; index++) {
            var name = "m" + index;
            var own = members.named(index);
            context.publish(name, MemberService.PORT, own);
            MemberService.PORTS.forEach((portName, port) -> context.publishPort(name, port, own, portName));
        }
    }

    private static Optional<Status.Switchover> switchover(Status status, Members members, Context context) {
        var primary = members.primary().map(Report::index);
        var running = status.switchover()
                .or(() -> status.members().stream()
                        .filter(member -> member.is(Status.Member.PRIMARY)
                                && status.members().size() > 1)
                        .map(member -> new Status.Switchover(
                                member.index(), context.now().plus(PATIENCE)))
                        .findFirst());
        if (context.requested(SWITCHOVER).isEmpty()) {
            return Optional.empty();
        } else if (running.isEmpty() || context.now().isAfter(running.get().deadline())) {
            var message =
                    "Cannot switch over '%s': it needs a primary and a synchronous standby. See 'moor describe', or raise 'instances'."
                            .formatted(context.id());
            context.report(SWITCHOVER, Action.Result.failed(message));
            return Optional.empty();
        } else if (primary.isPresent() && primary.get() != running.get().from()) {
            context.report(SWITCHOVER, Action.Result.done("The primary is member %d.".formatted(primary.get())));
            return Optional.empty();
        }
        return running;
    }

    private static List<String> faults(List<Status.Member> described, Context context) {
        var faults = new ArrayList<String>();
        if (described.stream()
                .allMatch(member -> !member.is(Status.Member.PRIMARY)
                        && context.now().isAfter(member.since().plus(PATIENCE)))) {
            faults.add(
                    "There is no primary. It needs most members, among them the last primary or its synchronous standby."
                            + " If their volumes are gone, restore a backup.");
        }
        for (var member : described) {
            if (member.is(Status.Member.LOST)) {
                faults.add("Member %d is lost.".formatted(member.index()));
            } else if (member.lagBytes() > LAG_ALERT_BYTES) {
                faults.add("Member %d is more than %d MiB behind.".formatted(member.index(), LAG_ALERT_BYTES >> 20));
            }
        }
        return faults;
    }

    private static void setState(Status status, Members members, boolean settled, Context context) {
        var problem = members.reports().stream()
                .flatMap(report -> report.problem(status.systemId()).stream())
                .findFirst()
                .or(() -> Optional.of(status.backups().failure()).filter(failure -> !failure.isEmpty()));
        var waiting = status.members().stream()
                .filter(member -> member.is(Status.Member.STARTING, Status.Member.LOST))
                .findFirst();
        if (problem.isPresent()) {
            context.state(Workload.State.FAILED, problem.get());
        } else if (waiting.isPresent()) {
            context.state(
                    Workload.State.STARTING,
                    "Waiting for member %d.".formatted(waiting.get().index()));
        } else if (members.withRole(status.members(), Status.Member.PRIMARY, Status.Member.SYNC)
                        .size()
                < Math.min(2, status.members().size())) {
            context.state(Workload.State.STARTING, "Waiting for a primary and its synchronous standby.");
        } else if (!settled || !Credentials.ready(status.credentials())) {
            context.state(Workload.State.STARTING, "Configuring the database.");
        }
    }
}
