package io.moorage.repositories;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.repositories.Target.Phase;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes one step of one target, and declares its children. Each step is stored before the next one, so a new leader repeats none. */
final class Pipeline {
    /** Covers the job's attempts, and an agent that is lost with the result. */
    private static final Duration CHECKOUT_TIME_MAX = Duration.ofMinutes(30);

    private final Repository repository;
    private final Context context;
    private final Targets targets;
    private final Applications applications;
    private final ClusterApi api;
    private final Target target;

    Pipeline(Repository repository, Context context, Targets targets, Target target) {
        this.repository = repository;
        this.context = context;
        this.targets = targets;
        this.target = target;
        applications = new Applications(repository, context);
        api = new ClusterApi(context);
    }

    void advance() {
        var left = target.expiresAt(repository).map(at -> Duration.between(context.now(), at));
        if (target.phase().removes()) {
            remove();
        } else if (left.filter(time -> !time.isPositive()).isPresent()) {
            applications.keep(target.application());
            applications.keep(target.testApplication());
            targets.end(target, Phase.EXPIRED, "The preview has expired. A new commit restores it.");
        } else {
            left.ifPresent(context::askAgainAfter);
            targets.put(step());
        }
    }

    private Target step() {
        if (target.phase() != Phase.RELEASING) {
            applications.keep(target.application());
        }
        return switch (target.phase()) {
            case QUEUED -> dequeue();
            case CHECKOUT -> checkOut();
            case TESTING -> test();
            case RELEASING -> release();
            case APPROVAL, SUCCEEDED, FAILED, EXPIRED, CLOSED -> rest();
        };
    }

    private Target next(Phase phase, String message) {
        return target.in(phase, message, context.now());
    }

    private void remove() {
        // Both calls declare children, so neither may be skipped.
        boolean released = applications.destroy(target.application());
        boolean tested = applications.destroy(target.testApplication());
        if (released && tested) {
            boolean own = api.removeSecrets(target.application(), applications.role(target.application()));
            boolean ofTests = api.removeSecrets(target.testApplication(), applications.role(target.testApplication()));
            if (own && ofTests && target.phase() == Phase.CLOSED) {
                targets.forget(target);
            }
        }
    }

    /** What has failed stays for its logs. */
    private Target rest() {
        if (target.phase() == Phase.FAILED && target.run().bundle().isEmpty()) {
            context.find(checkoutName()).filter(Child::exists).ifPresent(context::keep);
        }
        boolean failedTest = applications
                .find(target.testApplication())
                .filter(child -> child.token().equals(target.run().token()) && child.state() == Workload.State.FAILED)
                .isPresent();
        if (failedTest) {
            applications.keep(target.testApplication());
        } else {
            applications.destroy(target.testApplication());
        }
        return target;
    }

    private Target dequeue() {
        applications.destroy(target.testApplication());
        var application = applications.find(target.application());
        if (application
                .filter(child -> child.state() == Workload.State.STOPPING)
                .isPresent()) {
            return next(Phase.QUEUED, "Waiting until %s is removed.".formatted(target.application()));
        }
        int max = repository.previews().map(Repository.Previews::max).orElse(0);
        long running = targets.all().stream()
                .filter(other -> other.isPreview()
                        && (List.of(Phase.CHECKOUT, Phase.TESTING, Phase.RELEASING)
                                        .contains(other.phase())
                                || applications.find(other.application()).isPresent()))
                .count();
        return target.isPreview() && application.isEmpty() && running >= max
                ? next(Phase.QUEUED, "There are already %d previews, the limit 'previews.max'.".formatted(max))
                : next(Phase.CHECKOUT, "");
    }

    /** The time keeps a preview's code from taking the ID first. */
    private String checkoutId() {
        var time = Long.toString(target.run().startedAt().toEpochMilli(), Character.MAX_RADIX);
        return "%s-checkout-%d-%s".formatted(context.id(), target.run().number(), time);
    }

    private String checkoutName() {
        return "batch:" + checkoutId();
    }

    private Target checkOut() {
        // Each commit is tested in a new environment.
        boolean clean = applications.destroy(target.testApplication());
        var secrets = clean
                        && (repository.test().isEmpty()
                                || api.removeSecrets(
                                        target.testApplication(), applications.role(target.testApplication())))
                ? copySecrets()
                : Optional.<String>empty();
        var refusal = applications.refusal(checkoutName());
        if (refusal.isPresent()) {
            return next(Phase.FAILED, "Cannot check out the commit. " + refusal.get());
        }
        if (target.run().bundle().isEmpty()) {
            return fetch();
        }
        if (secrets.isEmpty()) {
            return next(Phase.CHECKOUT, clean ? "" : "Removing the previous test.");
        }
        if (!secrets.get().isEmpty()) {
            return next(Phase.FAILED, "Cannot copy the secrets. " + secrets.get());
        }
        return repository.test().isPresent() ? next(Phase.TESTING, "") : beginRelease();
    }

    /** Returns the cause of a failure, or else empty text. */
    private Optional<String> copySecrets() {
        var none = Optional.of("");
        var preview = target.isPreview()
                ? api.copySecrets(shared(Repository.PREVIEW), applications.role(target.application()))
                : none;
        var test = repository.test().isPresent()
                ? api.copySecrets(shared(Repository.TEST), applications.role(target.testApplication()))
                : none;
        return preview.flatMap(one -> test.map(other -> one.isEmpty() ? other : one));
    }

    private Role shared(String environment) {
        return applications.role(context.id() + "/" + environment);
    }

    private Target fetch() {
        var definition = context.find(checkoutName())
                .map(Child::definition)
                .orElseGet(() -> GitTasks.checkout(repository, target));
        var job = context.apply("batch", checkoutId(), definition, target.run().token(), Map.of());
        var left = Duration.between(context.now(), target.since().plus(CHECKOUT_TIME_MAX));
        context.askAgainAfter(left);
        if (!left.isPositive() || (job.stage() == Child.Stage.SUBMITTED && !job.exists())) {
            var cause = left.isPositive() ? "Its job was removed." : "It has not ended in time. " + job.message();
            return next(Phase.FAILED, "Cannot check out the commit. " + cause);
        }
        boolean succeeded = job.state() == Workload.State.SUCCEEDED;
        if (job.stage() != Child.Stage.SUBMITTED || !(succeeded || job.state() == Workload.State.FAILED)) {
            return next(Phase.CHECKOUT, job.state() == Workload.State.WAITING ? job.message() : "");
        }
        var task = job.report()
                .path("tasks")
                .valueStream()
                .filter(one -> one.path("state").asText().equals(succeeded ? "TASK_FINISHED" : "TASK_FAILED"))
                .reduce((first, last) -> last);
        if (task.isEmpty()) {
            return next(Phase.FAILED, "Cannot check out the commit. " + job.message());
        }
        return succeeded
                ? store(task.get())
                : api.read(task.get(), "stderr")
                        .map(errors -> errors.isBlank() ? job.message() : GitClient.cause(errors))
                        .map(cause -> next(Phase.FAILED, "Cannot check out the commit. " + cause)
                                .withLogs(Links.task(task.get())))
                        .orElse(target);
    }

    private Target store(JsonNode task) {
        var printed = api.read(task, "stdout");
        var stored = api.unpack(task, GitTasks.ARCHIVE);
        if (printed.isEmpty() || stored.isEmpty()) {
            return target;
        }
        if (!stored.get().succeeded()) {
            return next(Phase.FAILED, stored.get().error() + " 'include' selects directories.");
        }
        var lines = (printed.get() + "\n").split("\n", 3);
        return target.withFiles(stored.get().json().path("id").asText(), Sentences.credit(lines[0], lines[1]));
    }

    private Target test() {
        if (repository.test().isEmpty()) {
            applications.keep(target.testApplication());
            return beginRelease();
        }
        var application = applications.test(target);
        var release = Applications.releaseOf(application, target, 0);
        var outcome = follow(application, release);
        if (outcome.isPresent()) {
            return outcome.get();
        }
        // A workflow with parameters, or a job with a schedule, is only stored.
        boolean ran = application
                .report()
                .path("children")
                .valueStream()
                .anyMatch(child -> child.path("state").asText().equals(Workload.State.SUCCEEDED.name()));
        return ran
                ? beginRelease()
                : next(
                        Phase.FAILED,
                        "The test has run nothing. '%s' needs a job or workflow without 'parameters' or 'schedule'."
                                .formatted(repository.test().get()));
    }

    /** The number of the last release must be final, or an earlier run of the same commit could be taken for this one. */
    private Target beginRelease() {
        var application = applications.find(target.application());
        if (application.filter(child -> child.stage() != Child.Stage.SUBMITTED).isPresent()) {
            return target;
        }
        return next(Phase.RELEASING, "").afterRelease(Applications.newestRelease(application));
    }

    private Target release() {
        applications.destroy(target.testApplication());
        var application = applications.release(target);
        var release = Applications.releaseOf(application, target, target.run().releaseBefore());
        return follow(application, release)
                .orElseGet(() -> api.urls(application.report())
                        .map(urls -> succeed(application, release.orElseThrow(), urls))
                        .orElse(target));
    }

    private Target succeed(Child application, JsonNode release, List<String> urls) {
        var url = urls.stream()
                .min(Comparator.comparing((String one) -> !one.startsWith("https:"))
                        .thenComparingInt(String::length))
                .orElse("");
        var message = "Release %d of %s %s"
                .formatted(release.path("number").asInt(), application.id(), url.isEmpty() ? "runs." : "serves " + url);
        return next(Phase.SUCCEEDED, message).servedAt(url).withLogs(logs(application));
    }

    /** Returns the target's next state, or empty once the release has succeeded. */
    private Optional<Target> follow(Child application, Optional<JsonNode> release) {
        var refusal = applications.refusal(application.name());
        var phase = release.map(found -> found.path("phase").asText()).orElse("");
        var message = release.map(found -> found.path("message").asText()).orElse("");
        if (refusal.isPresent() || (application.stage() == Child.Stage.SUBMITTED && !application.exists())) {
            var cause = refusal.orElse("It was removed.");
            return Optional.of(next(Phase.FAILED, "Cannot release %s. %s".formatted(application.id(), cause)));
        }
        var failure = target.phase() == Phase.TESTING
                ? "The test has failed. "
                : phase.equals("ROLLED_BACK") ? "Rolled back. " : "";
        return switch (phase) {
            case "SUCCEEDED" -> Optional.empty();
            case "FAILED", "ROLLED_BACK", "REPLACED" ->
                Optional.of(next(Phase.FAILED, failure + (target.lacksSecret() ? target.message() : message))
                        .withLogs(release.flatMap(found -> found.optional("failedTask"))
                                .filter(JsonNode::isObject)
                                .map(Links::task)
                                .orElse(logs(application))));
            default ->
                Optional.of(next(target.phase(), missingSecret(application.id()).orElse(message)));
        };
    }

    /** A preview or test gets its copies of secrets only at the start of a run. */
    private Optional<String> missingSecret(String application) {
        var source = target.phase() == Phase.TESTING ? Repository.TEST : target.isPreview() ? Repository.PREVIEW : "";
        var environment = source.isEmpty() ? application : context.id() + "/" + source;
        return api.missingSecrets(applications.role(application))
                .findFirst()
                .map(name -> Target.SECRET_MISSING
                        + "Run 'moor secret set %s%s'%s."
                                .formatted(
                                        name,
                                        environment.contains("/") ? " --env " + environment : "",
                                        source.isEmpty() ? "" : " and '%s'".formatted(retryCommand())));
    }

    private String retryCommand() {
        return "moor repository %s %s %s"
                .formatted(
                        RepositoryActions.RETRY,
                        context.id(),
                        target.isPreview() ? "--pull " + target.source().pull() : "--branch " + target.name());
    }

    private static String logs(Child application) {
        return Links.workload(Applications.KIND, application.id()) + "?tab=logs";
    }
}
