package io.moorage.applications;

import io.moorage.workload.operator.Child;
import java.util.Optional;
import java.util.stream.Stream;

/** The cause of a release's failure, as whole sentences. */
record Failure(String message, Optional<String> part, Optional<Release.FailedTask> task) {
    static Failure of(String message) {
        return new Failure(message, Optional.empty(), Optional.empty());
    }

    static Failure of(String message, Child child) {
        var report = child.report();
        var framework = report.path("frameworkId").asText();
        var task = Stream.concat(
                        report.at("/rollout/exits")
                                .valueStream()
                                .filter(exit -> exit.path("failure").asBoolean()),
                        report.path("tasks")
                                .valueStream()
                                .filter(one -> one.path("state").asText().matches("TASK_(FAILED|ERROR)")))
                .findFirst()
                .map(one -> new Release.FailedTask(
                        one.path("id").asText(),
                        one.path("agentId").asText(),
                        one.path("frameworkId").asText(framework)));
        return new Failure(sentence(message), Optional.of(child.name()), task);
    }

    static String sentence(String text) {
        var stripped = text.strip();
        return stripped.isEmpty() || stripped.endsWith(".") ? stripped : stripped + ".";
    }
}
