package io.moorage.postgres;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.IoCall;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Founds the cluster, and adds, removes and rebuilds its members. */
record Membership(Postgres postgres, Members members, Context context) {
    private static final Duration RETRY = Duration.ofSeconds(5);

    /**
     * A member that has not reported may have the data, so all must be known to be empty. Commits wait for a standby from the start,
     * because a restored database already has the applications' logins.
     */
    void found(int count) {
        boolean empty = IntStream.range(0, count)
                .allMatch(index -> members.report(index)
                        .filter(report -> report.json().has("name")
                                && report.name().isEmpty()
                                && report.systemId().isEmpty())
                        .isPresent());
        if (empty) {
            members.report(0)
                    .orElseThrow()
                    .order(context, order("found").set("config", Settings.shared(postgres, count > 1)));
        }
    }

    /** Returns whether the primary has the wanted configuration. While a database grows, writes need not wait for the first clone. */
    boolean configure(Report primary) {
        var config = primary.json().path("config");
        boolean strict = postgres.instances() > 1
                && (config.path("synchronous_mode_strict").asBoolean()
                        || !primary.json().path("lag").isEmpty());
        var wanted = Settings.shared(postgres, strict);
        if (!wanted.equals(config)) {
            primary.order(context, order("configure").set("config", wanted));
        }
        return wanted.equals(config);
    }

    /** Lets one member join at a time, as etcd requires. */
    void grow(Report primary) {
        members.reports().stream()
                .filter(report ->
                        report.index() < postgres.instances() && report.json().has("name") && !primary.hasVoter(report))
                .filter(report -> List.of("", primary.systemId()).contains(report.systemId()))
                .findFirst()
                .ifPresent(report -> report.order(
                        context,
                        order("join")
                                .put("index", primary.index())
                                .set("version", primary.json().get("version"))));
    }

    /** Removes a surplus member from etcd, a broken one first. The others leave before the primary, so that its successor stays. */
    void shrink(Report primary) {
        if (IntStream.range(0, postgres.instances()).allMatch(members::works)) {
            var surplus = primary.voters()
                    .filter(index -> index >= postgres.instances() && index != primary.index())
                    .boxed()
                    .toList();
            surplus.stream()
                    .filter(index -> !members.works(index))
                    .findFirst()
                    .or(() -> surplus.reversed().stream().findFirst())
                    .ifPresent(index -> primary.order(context, order("evict").put("index", index)));
        }
    }

    /** Gives up a member's data only while the primary and its synchronous standby both have every commit. */
    void rebuild(Status.Member member) {
        if (members.sync().isEmpty() || context.now().isBefore(member.since().plus(postgres.lostAfter()))) {
            return;
        }
        var report = members.report(member.index());
        if (member.is(Status.Member.LOST)) {
            emptyVolume(MemberService.volume(context) + "-" + member.index());
        } else if (member.is(Status.Member.STARTING)) {
            report.filter(stuck -> stuck.json().path("idle").asBoolean())
                    .ifPresent(stuck -> stuck.order(context, order("clone")));
        }
    }

    /** The master refuses this for a volume whose agent is connected. An agent that returns keeps its copy, unused. */
    private void emptyVolume(String name) {
        var path = IoCall.CallApi.PATH + "named-volumes/" + name;
        var role = Map.of("role", context.role().value());
        var body = JsonText.object().put("empty", true);
        body.putArray("lose").add(context.role().value() + "/" + name);
        context.call("GET", path, role, JsonText.object(), RETRY)
                .map(Outcome::json)
                .filter(volume -> List.of("unreachable", "lost")
                        .contains(volume.path("status").asText()))
                .flatMap(any -> context.call("POST", path + "/recover", role, body, RETRY.multipliedBy(3)))
                .filter(outcome -> !outcome.succeeded())
                .ifPresent(outcome -> context.note(outcome.error()));
    }

    /** Asks Patroni to promote the synchronous standby, unless that must leave too. */
    void switchOver(Report primary) {
        members.sync()
                .filter(sync -> sync.index() < postgres.instances()
                        && sync.instance().ready()
                        && sync.instance().stop().isEmpty())
                .ifPresent(sync -> primary.order(context, order("switchover").put("candidate", sync.name())));
    }

    private static ObjectNode order(String name) {
        return JsonText.object().put("order", name);
    }
}
