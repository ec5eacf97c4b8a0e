package io.moorage.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskState;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a member's member.py has recently reported. Only a primary has a timeline, and knows the standbys. */
record Report(int index, ChildInstance instance, JsonNode json, Duration age) {
    static final Duration EVERY = Duration.ofSeconds(5);

    /** Returns the newest report. They come each second while something changes, and else cost little. */
    static Optional<Report> of(ChildInstance instance, boolean often, Context context) {
        return Stream.of(EVERY, Duration.ofSeconds(1))
                .limit(often ? 2 : 1)
                .filter(any -> instance.state() == TaskState.TASK_RUNNING)
                .flatMap(every -> context.probe(instance, every, MemberService.command("member.sh", "report")).stream())
                .max(Comparator.comparing(Outcome::at))
                .filter(outcome -> outcome.succeeded()
                        && outcome.at().plus(EVERY.multipliedBy(3)).isAfter(context.now()))
                .flatMap(outcome -> instance.index()
                        .map(index -> new Report(
                                index, instance, outcome.json(), Duration.between(outcome.at(), context.now()))));
    }

    /** Sends an order again and again, for as long as each call of the operator does this. */
    void order(Context context, ObjectNode order) {
        context.probe(instance, Duration.ofSeconds(2), MemberService.command("member.sh", "order", order.toString()));
    }

    /** Returns its name in Patroni and etcd, which is empty until it has founded or joined the cluster. */
    String name() {
        return json.path("name").asText();
    }

    String systemId() {
        return json.path("systemId").asText();
    }

    int timeline() {
        return json.path("timeline").asInt();
    }

    /** Returns the indexes of etcd's voters, as this member last saw them. */
    IntStream voters() {
        return IntStream.range(0, MemberService.MEMBERS_MAX)
                .filter(voter -> json.path("voters").has(Integer.toString(voter)));
    }

    boolean hasVoter(Report other) {
        return !other.name().isEmpty()
                && json.at("/voters/" + other.index()).asText().equals(other.name());
    }

    boolean hasOtherData(String systemId) {
        return !systemId.isEmpty() && !systemId().isEmpty() && !systemId().equals(systemId);
    }

    /** Returns what a person must fix before the member can work. */
    Optional<String> problem(String systemId) {
        var missing = json.path("missing").asText();
        var problem = json.path("problem").asText();
        if (!missing.isEmpty()) {
            problem = "It lacks " + missing
                    + ". Install that on the agent or in the image; Debian's packages are postgresql,"
                    + " patroni, python3-etcd, etcd-server, openssl and curl."
                    + (systemId.isEmpty() || !missing.contains("PostgreSQL")
                            ? ""
                            : " " + PostgresOperator.MAJOR_UPGRADE);
        } else if (hasOtherData(systemId)) {
            problem =
                    "Its volume has another database. If you do not need that, use 'moor volume recover --empty --force'.";
        } else if (!systemId.isEmpty() && json.path("root").asBoolean()) {
            problem =
                    "It would run as root, unlike the members before it. Exclude its agent with 'constraints', or give the image a USER.";
        }
        var sentence = "Member %d on %s cannot run. %.800s".formatted(index, instance.host(), problem);
        return problem.isEmpty() ? Optional.empty() : Optional.of(sentence);
    }
}
