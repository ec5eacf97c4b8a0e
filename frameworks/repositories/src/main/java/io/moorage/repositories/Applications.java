package io.moorage.repositories;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Declares the applications that test and release commits. Each has only the rights of its own role. */
record Applications(Repository repository, Context context) {
    static final String KIND = "application";

    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A test that has failed stays this long for its logs. */
    private static final String TEST_KEPT = "1d";

    Role role(String application) {
        return Environment.ofId(application)
                .map(own -> own.role(context.role()))
                .orElse(context.role());
    }

    Optional<Child> find(String application) {
        return context.find(KIND + ":" + application);
    }

    /** Returns the preview's host name, if the definition has a wildcard. */
    Optional<String> host(Target target) {
        return repository
                .previews()
                .filter(any -> target.isPreview())
                .flatMap(Repository.Previews::routes)
                .map(hosts -> target.application().replace('/', '-') + hosts.substring(1));
    }

    Child test(Target target) {
        var request =
                request(target, target.testApplication(), repository.test().orElseThrow());
        return apply(target, target.testApplication(), request.put("expire", TEST_KEPT), false);
    }

    Child release(Target target) {
        var request = request(target, target.application(), repository.path());
        host(target).ifPresent(host -> request.put("host", host));
        return apply(target, target.application(), request, !target.isPreview());
    }

    /** @param adopts whether an application that was released by hand becomes the repository's */
    private Child apply(Target target, String id, ObjectNode request, boolean adopts) {
        var parameters = new TreeMap<>(Map.of(Context.CONFINE, List.of("true")));
        if (adopts) {
            parameters.put("takeOverFrom", List.of(""));
        }
        // The stored definition stays, even if the repository's has changed since.
        var stored = find(id).filter(child -> child.token().equals(target.run().token()));
        return context.apply(
                KIND,
                id,
                stored.map(Child::definition).orElse(request),
                target.run().token(),
                parameters);
    }

    private ObjectNode request(Target target, String id, String path) {
        var request = JsonText.object()
                .put("archive", target.run().bundle())
                .put("path", path)
                .put("commit", target.shortCommit())
                .put("key", target.run().token())
                .put("prune", true);
        if (!role(id).equals(Role.DEFAULT)) {
            request.put("role", role(id).value());
        }
        var variables = new TreeMap<>(Optional.ofNullable(repository.branches().get(target.name()))
                .map(Repository.Branch::variables)
                .or(() -> repository.previews().map(Repository.Previews::variables))
                .orElse(Map.of()));
        host(target).ifPresent(host -> variables.put("PREVIEW_HOST", host));
        variables.forEach(request.putObject("variables")::put);
        return request;
    }

    /** Returns the number of an application's newest release, or 0. */
    static int newestRelease(Optional<Child> application) {
        return application
                .filter(Child::exists)
                .flatMap(Child::status)
                .map(status -> status.at("/releases/0/number").asInt())
                .orElse(0);
    }

    /** Returns the first release of a commit after the one with this number. */
    static Optional<JsonNode> releaseOf(Child application, Target target, int after) {
        return application.status().stream()
                .filter(any -> application.stage() == Child.Stage.SUBMITTED)
                .flatMap(status -> status.path("releases").valueStream())
                .filter(release -> release.path("number").asInt() > after
                        && release.path("commit").asText().equals(target.shortCommit()))
                .reduce((newer, older) -> older);
    }

    /** Leaves an application as it is, unless it is gone. */
    void keep(String application) {
        find(application).filter(this::isAlive).ifPresent(context::keep);
    }

    /** Removes an environment with its volumes, and returns whether it is gone. */
    boolean destroy(String application) {
        var child = find(application);
        child.filter(this::isAlive).ifPresent(alive -> {
            context.keep(alive);
            if (alive.stage() == Child.Stage.SUBMITTED && alive.state() != Workload.State.STOPPING) {
                context.act(alive, "expire", Map.of()).ifPresent(ended -> context.askAgainAfter(RETRY));
            }
        });
        return child.isEmpty();
    }

    /** A child that is refused would be submitted again for ever, and would hold up all others. */
    private boolean isAlive(Child child) {
        return switch (child.stage()) {
            case SUBMITTED -> child.exists();
            case SUBMITTING -> child.exists() || refusal(child.name()).isEmpty();
            case REMOVING -> false;
        };
    }

    /** Returns why a child of any kind is refused. */
    Optional<String> refusal(String child) {
        var start = "child '%s' is refused. ".formatted(child);
        return context.refusal().filter(text -> text.startsWith(start)).map(text -> text.substring(start.length()));
    }
}
