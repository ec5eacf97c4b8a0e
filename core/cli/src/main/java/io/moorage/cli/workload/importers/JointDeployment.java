package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.DryRun;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Submits the services of a file as one deployment, so that the master orders them by their dependencies. */
public final class JointDeployment {
    private final MasterClient master;

    private final List<AppSubmission> runs;
    private final SortedMap<Integer, List<AppSubmission>> steps = new TreeMap<>();
    private final IdentityHashMap<AppSubmission, JsonNode> results = new IdentityHashMap<>();

    private JointDeployment(MasterClient master, List<AppSubmission> runs) {
        this.master = master;

        this.runs = runs;
    }

    /** Returns the submission of an app in Marathon's syntax, which {@link #combine} can join with others. */
    public static Submission submission(MasterClient master, RunRequest request) {
        return request.definition().namesKind() ? new ServiceKindRun(master, request) : new ServiceRun(master, request);
    }

    /** Joins the services among the submissions if they have dependencies or group settings. */
    public static List<Submission> combine(MasterClient master, List<Submission> submissions) {
        var runs = submissions.stream()
                .filter(AppSubmission.class::isInstance)
                .map(AppSubmission.class::cast)
                .toList();
        boolean related = runs.stream()
                .map(run -> run.request().definition())
                .anyMatch(definition -> !definition.groups().isEmpty()
                        || (runs.size() > 1
                                && !definition.json().path("dependencies").isEmpty()));
        var joint = new JointDeployment(master, runs);
        return submissions.stream()
                .map(each -> related && each instanceof AppSubmission run ? new Member(joint, run) : each)
                .toList();
    }

    private JsonNode body() {
        var body = Json.object();
        runs.forEach(run -> body.withArrayProperty("apps").add(run.app()));
        body.putArray("groups")
                .addAll(runs.stream()
                        .flatMap(run -> run.request().definition().groups().stream())
                        .distinct()
                        .toList());
        return body;
    }

    private String path(boolean dryRun) {
        var request = runs.getFirst().request();
        return "/v2/deployments?partialUpdate=%b&force=%b&dryRun=%b"
                .formatted(!request.replace(), request.options().force(), dryRun);
    }

    private void check(Answer answer) {
        answer.orFail(
                "Cannot deploy the services in '%s'."
                        .formatted(runs.getFirst().request().definition().file()),
                answer.conflict()
                        ? "Wait for the current deployment ('moor deployments'), or override it with --force."
                        : "Fix the file and retry.");
    }

    /** Validates the whole after its last member, because the errors of single members have line numbers. */
    private void validateAfter(AppSubmission run) {
        if (run.equals(runs.getLast())) {
            DryRun.request(master, path(true), body()).ifPresent(this::check);
        }
    }

    private void submitOnce() {
        if (steps.isEmpty()) {
            var cluster = new Cluster(master);
            check(master.post(path(false), Optional.of(body())));
            steps.putAll(runs.stream().collect(Collectors.groupingBy(run -> run.submittedJointly(cluster))));
        }
    }

    /** Follows the services in the order of their steps, so that a failure is reported for the service that causes it. */
    private JsonNode await(AppSubmission wanted) throws InterruptedException {
        if (results.isEmpty()) {
            for (var run : steps.values().stream().flatMap(List::stream).toList()) {
                results.put(run, run.await());
            }
        }
        return wanted.result(Objects.requireNonNull(results.get(wanted)));
    }

    private record Member(JointDeployment joint, AppSubmission service) implements Submission {
        @Override
        public void validate() {
            service.validate();
            joint.validateAfter(service);
        }

        @Override
        public JsonNode preview() {
            var preview = service.preview();
            joint.validateAfter(service);
            return preview;
        }

        @Override
        public boolean neverFits() {
            return service.neverFits();
        }

        @Override
        public void submit() {
            joint.submitOnce();
        }

        @Override
        public JsonNode await() throws InterruptedException {
            return joint.await(service);
        }

        /** The joint request does not check the fields that a definition has through its {@code kind}. */
        @Override
        public JsonNode run(Consumer<Runnable> repeating) throws InterruptedException {
            if (service.request().definition().namesKind()) {
                repeating.accept(service::validate);
            }
            return Submission.super.run(repeating);
        }
    }
}
