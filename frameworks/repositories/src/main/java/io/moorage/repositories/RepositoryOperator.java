package io.moorage.repositories;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Operator;
import io.moorage.workload.operator.OperatorHooks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.pf4j.Extension;

/** The operator of repositories. It compares the server's branches and pull requests with the applications that it owns. */
@Extension
public final class RepositoryOperator extends Operator<Repository, Status> {
    static final String KIND = "repository";

    /** The ID is part of a preview's host name, whose first label has 63 characters. */
    private static final int ID_LENGTH_MAX = 30;

    /** A failover or a restart of the server makes single scans fail. */
    private static final int FAILURES_TOLERATED = 2;

    public RepositoryOperator() {
        super(KIND, Repository.class, Status.FIRST);
    }

    @Override
    protected List<Action> actions() {
        return RepositoryActions.ALL;
    }

    @Override
    protected OperatorHooks hooks() {
        return new RepositoryHooks();
    }

    @Override
    protected Status reconcile(Repository repository, Status status, Context context) {
        if (context.id().contains("/") || context.id().length() > ID_LENGTH_MAX) {
            throw new RejectedException(
                    422,
                    "Cannot add repository '%s': its ID names an application. Use up to %d characters, without a slash."
                            .formatted(context.id(), ID_LENGTH_MAX));
        }
        var service = context.child("service", context.id() + "-git", GitTasks.client(repository, context.id()));
        if (context.trial()) {
            return status;
        }
        boolean changed = context.submission().number() != status.submission();
        var statuses = new StatusSender(context.id(), repository, status.outbox());
        var targets = new Targets(context.id(), repository, context.now(), status, statuses);
        if (changed) {
            statuses.definitionChanged();
            targets.definitionChanged();
        }
        var scan = act(changed ? status.scan().reset() : status.scan(), targets, context);
        var forge = status.forge().filter(any -> !changed);
        var webhook = changed ? Status.Webhook.NONE : status.webhook();

        var client = client(repository, service, context);
        if (client.isPresent()) {
            var scanner = new Scanner(repository, client.get(), targets, scan, forge);
            scan = scanner.advance();
            forge = scanner.forge();
        }
        targets.all().forEach(target -> new Pipeline(repository, context, targets, target).advance());
        keepUntilScanned(repository, targets, context);

        var api = new ClusterApi(context);
        var setting = api.publicUrl();
        if (client.isPresent() && forge.isPresent() && setting.isPresent()) {
            var publicUrl = setting.get().optional("url").map(JsonNode::asText);
            statuses.send(client.get(), forge.get(), publicUrl);
            var version = api.secretVersion(GitTasks.webhookSecret(context.id()));
            if (publicUrl.isPresent() && version.isPresent()) {
                var address = publicUrl.get() + "/moorage/v1/hooks/" + KIND + "/" + context.id();
                var before = webhook;
                webhook = new WebhookRegistration(client.get(), forge.get(), address, version.get()).advance(webhook);
                // A push may have come before the webhook existed.
                scan = webhook.triedAt().equals(before.triedAt()) ? scan : scan.dueBy(context.now());
            }
        }
        if (client.isPresent() && scan.step() == Scan.Step.IDLE) {
            context.askAgainAfter(Duration.between(context.now(), scan.dueAt()));
        }
        setState(scan, service, context);
        return new Status(
                context.submission().number(),
                forge,
                scan,
                webhook,
                targets.runs(),
                targets.all(),
                targets.history(),
                statuses.outbox());
    }

    private static Scan act(Scan scan, Targets targets, Context context) {
        context.requested(RepositoryActions.APPROVE)
                .ifPresent(
                        given -> context.report(RepositoryActions.APPROVE, RepositoryActions.approve(given, targets)));
        context.requested(RepositoryActions.RETRY)
                .ifPresent(given -> context.report(RepositoryActions.RETRY, RepositoryActions.retry(given, targets)));
        if (context.requested(RepositoryActions.SYNC).isEmpty()) {
            return scan;
        }
        context.report(RepositoryActions.SYNC, Action.Result.done("Looking for changes."));
        return scan.dueBy(context.now());
    }

    private static Optional<GitClient> client(Repository repository, Child service, Context context) {
        return service.instances().stream()
                .filter(instance -> service.ready() && instance.state() == TaskState.TASK_RUNNING)
                .findFirst()
                .map(instance -> new GitClient(repository, context, instance));
    }

    /** An application whose branch was renamed has no target until a scan finds that branch. */
    private static void keepUntilScanned(Repository repository, Targets targets, Context context) {
        var followed = targets.all().stream().map(Target::application).collect(Collectors.toSet());
        repository.branches().values().stream()
                .map(branch -> Targets.application(context.id(), branch))
                .filter(application -> !followed.contains(application))
                .forEach(new Applications(repository, context)::keep);
    }

    /** A commit that fails is no fault of the repository. */
    private static void setState(Scan scan, Child service, Context context) {
        if (!service.ready()) {
            // The role's other tasks may wait for secrets too.
            var own = service.definition().path("files").findValuesAsText("secret");
            new ClusterApi(context)
                    .missingSecrets(context.role())
                    .filter(own::contains)
                    .findFirst()
                    .ifPresentOrElse(
                            name -> context.state(
                                    Workload.State.FAILED,
                                    "The secret '%1$s' does not exist. Run 'moor secret set %1$s'.".formatted(name)),
                            () -> context.state(Workload.State.STARTING, service.message()));
        } else if (scan.failures() > (scan.readAt().isPresent() ? FAILURES_TOLERATED : 0)) {
            context.state(Workload.State.FAILED, scan.problem());
        } else {
            context.state(scan.readAt().isPresent() ? Workload.State.READY : Workload.State.STARTING, "");
        }
    }
}
