package io.moorage.repositories;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.repositories.Target.Phase;
import io.moorage.workload.format.Field;
import io.moorage.workload.kind.Action;
import java.util.List;
import java.util.Locale;

/** The actions of a repository. Each ends in the call that sees it. */
final class RepositoryActions {
    /** The action that a webhook starts. */
    static final String SYNC = "sync";

    static final String APPROVE = "approve";
    static final String RETRY = "retry";

    private static final Field PULL = Field.integer("pull", 1, Integer.MAX_VALUE, "The number of the pull request.");

    /** Shorter prefixes could be matched by a commit that was made for the purpose. */
    private static final int COMMIT_LENGTH_MIN = 40;

    static final List<Action> ALL = List.of(
            declare(SYNC, "Look for new commits and pull requests now."),
            declare(APPROVE, "Run one commit of a fork's pull request. Read its code first.")
                    .withParameters(
                            PULL.required(),
                            Field.text("commit", "The whole ID of the commit that you have read.")
                                    .required()),
            declare(RETRY, "Test and release the newest commit of a branch or pull request again.")
                    .withParameters(Field.text("branch", "The name of the branch."), PULL));

    private RepositoryActions() {}

    private static Action declare(String name, String description) {
        return Action.of(name, description, (change, arguments) -> Action.Result.running(""));
    }

    static Action.Result approve(JsonNode arguments, Targets targets) {
        var name = "#" + arguments.path("pull").asInt();
        var commit = arguments.path("commit").asText().toLowerCase(Locale.ROOT);
        var cannot = "Cannot approve pull request %s: ".formatted(name);
        var target = targets.find(name).filter(found -> found.source().fork() && found.phase() != Phase.CLOSED);
        if (target.isEmpty()) {
            return Action.Result.failed(cannot + "no open request from a fork has this number.");
        }
        if (!target.get().commit().equals(commit)) {
            return Action.Result.failed(cannot
                    + "%s Its newest commit is %s. Read that one, and pass it."
                            .formatted(
                                    commit.length() < COMMIT_LENGTH_MIN
                                            ? "the commit's ID is not complete."
                                            : "it has changed.",
                                    target.get().commit()));
        }
        if (target.get().phase() == Phase.APPROVAL || target.get().phase() == Phase.EXPIRED) {
            targets.restart(target.get());
        }
        return Action.Result.done(
                "Approved %s of pull request %s.".formatted(target.get().shortCommit(), name));
    }

    static Action.Result retry(JsonNode arguments, Targets targets) {
        if (arguments.has("pull") == arguments.has("branch")) {
            return Action.Result.failed("Cannot retry: pass either --branch or --pull.");
        }
        var name = arguments.has("pull")
                ? "#" + arguments.get("pull").asInt()
                : arguments.path("branch").asText();
        var cannot = "Cannot retry '%.200s': ".formatted(name);
        var target = targets.find(name).filter(found -> found.phase() != Phase.CLOSED);
        if (target.isEmpty()) {
            return Action.Result.failed(cannot + "the repository follows no such branch or open request.");
        }
        // A request may have expired while it waited.
        if (target.get().source().fork()
                && List.of(Phase.APPROVAL, Phase.EXPIRED).contains(target.get().phase())) {
            return Action.Result.failed(cannot + "it comes from a fork. Use 'approve'.");
        }
        targets.restart(target.get());
        return Action.Result.done(
                "Started %s of %s again.".formatted(target.get().shortCommit(), name));
    }
}
