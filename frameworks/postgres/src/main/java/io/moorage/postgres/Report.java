package io.moorage.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskState;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a member's member.py has recently reported. Only a primary has a timeline, and knows the standbys. */
record Report(int index, ChildInstance instance, JsonNode json) {
    private static final Duration LIFETIME = Duration.ofSeconds(10);

    static Optional<Report> of(ChildInstance instance, Context context) {
        return instance.index()
                .filter(any -> instance.state() == TaskState.TASK_RUNNING)
                .flatMap(index -> context.probe(instance, Duration.ofSeconds(1), MemberService.command("member.sh", "report"))
                        .filter(outcome -> outcome.succeeded() && outcome.at().plus(LIFETIME).isAfter(context.now()))
                        .map(Outcome::json)
                        .map(json -> new Report(index, instance, json)));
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
        return IntStream.range(0, MemberService.MEMBERS_MAX).filter(voter -> json.path("voters").has(Integer.toString(voter)));
    }

    boolean hasVoter(Report other) {
        return !other.name().isEmpty() && json.at("/voters/" + other.index()).asText().equals(other.name());
    }

    /** Returns what a person must fix before the member can work. */
    Optional<String> problem(String systemId) {
        var missing = json.path("missing").asText();
        var problem = json.path("problem").asText();
        if (!missing.isEmpty()) {
            problem = "It lacks " + missing + ". Install that on the agent or in the image; Debian's packages are postgresql,"
                    + " patroni, python3-etcd, etcd-server, openssl and curl.";
        } else if (!systemId.isEmpty() && !systemId().isEmpty() && !systemId().equals(systemId)) {
            problem = "Its volume has another database. If you do not need that, use 'moor volume recover --empty --force'.";
        } else if (!systemId.isEmpty() && json.path("root").asBoolean()) {
            problem = "Its agent runs tasks as root, unlike the others. Exclude it with 'constraints'.";
        }
        var sentence = "Member %d on %s cannot run. %.500s".formatted(index, instance.host(), problem);
        return problem.isEmpty() ? Optional.empty() : Optional.of(sentence);
    }
}
