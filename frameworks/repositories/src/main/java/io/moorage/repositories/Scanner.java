package io.moorage.repositories;

import io.moorage.api.retry.BackoffPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes one step of a {@link Scan}, and passes what the server has now to the targets. A webhook only starts a scan, so neither its
 * content nor its order matters. A failed request changes no target.
 */
final class Scanner {
    private static final int PULLS_MAX = 100;
    private static final BackoffPolicy RETRY = BackoffPolicy.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Repository repository;
    private final GitClient client;
    private final Targets targets;
    private final Scan scan;
    private Optional<Forge> forge;

    Scanner(Repository repository, GitClient client, Targets targets, Scan scan, Optional<Forge> forge) {
        this.repository = repository;
        this.client = client;
        this.targets = targets;
        this.scan = scan;
        this.forge = forge;
    }

    Optional<Forge> forge() {
        return forge;
    }

    Scan advance() {
        return switch (scan.step()) {
            case IDLE -> scan.dueAt().isAfter(targets.now()) ? scan : begin();
            case BRANCHES -> readBranches();
            case FIND_API -> findApi();
            case PULLS -> readPulls(forge.orElseThrow());
            case MISSING_PULLS -> readMissingPull(forge.orElseThrow());
        };
    }

    private Scan begin() {
        return scan.begin(targets.now().plus(repository.poll()));
    }

    private Scan readBranches() {
        var outcome = client.listBranches(scan.round());
        if (outcome.isEmpty()) {
            return scan;
        }
        if (!outcome.get().succeeded()) {
            return fail("Cannot read the repository. " + GitClient.cause(outcome.get()));
        }
        targets.branchesAre(outcome.get().output());
        boolean needsApi =
                repository.token().isPresent() && (repository.previews().isPresent() || targets.hasStatuses());
        return forge.isEmpty() && needsApi ? scan.at(Scan.Step.FIND_API, 0) : afterApi();
    }

    private Scan afterApi() {
        return repository.previews().isPresent() ? scan.at(Scan.Step.PULLS, 1) : scan.succeeded(targets.now());
    }

    private Scan findApi() {
        var candidates = repository.remote().candidates(repository.api());
        if (scan.position() >= candidates.size()) {
            var cause =
                    "No API of GitHub, GitLab or Gitea shows the repository to the token. Check its rights, or set 'api'.";
            targets.dropStatuses(cause);
            return repository.previews().isPresent() ? fail(cause) : afterApi();
        }
        var candidate = candidates.get(scan.position());
        return client.get(scan.round(), candidate.url())
                .map(response -> {
                    if (response.ok() && response.body().path("id").isIntegralNumber()) {
                        forge = Optional.of(candidate);
                        return afterApi();
                    }
                    return response.temporary()
                            ? fail("Cannot reach the server's API. " + response.cause())
                            : scan.at(Scan.Step.FIND_API, scan.position() + 1);
                })
                .orElse(scan);
    }

    private Scan readPulls(Forge api) {
        var found = client.get(scan.round(), api.pullsUrl(scan.position(), scan.pageSize()));
        if (found.isEmpty()) {
            return scan;
        }
        var page = found.get().body();
        if (!found.get().ok()) {
            return fail("Cannot list the pull requests. " + found.get().cause());
        }
        // Long descriptions can exceed the limit of a command's output. A request that does so by itself is skipped.
        if (!page.isArray() && scan.pageSize() > 1) {
            return scan.withSinglePages();
        }
        var open = new ArrayList<>(scan.open());
        page.valueStream().flatMap(json -> api.readPull(json).stream()).forEach(pull -> {
            open.add(pull.source().pull());
            targets.pullIs(pull);
        });
        boolean more =
                (!page.isArray() || page.size() >= scan.pageSize()) && scan.position() * scan.pageSize() < PULLS_MAX;
        return more
                ? scan.withOpen(open).at(Scan.Step.PULLS, scan.position() + 1)
                : scan.withOpen(open).at(Scan.Step.MISSING_PULLS, 0);
    }

    private Scan readMissingPull(Forge api) {
        var missing = targets.pullsOtherThan(scan.open()).stream().findFirst();
        if (missing.isEmpty()) {
            return scan.succeeded(targets.now());
        }
        int number = missing.get();
        var found = client.get(scan.round(), api.pullUrl(number));
        if (found.isEmpty()) {
            return scan;
        }
        var response = found.get();
        if (response.status() == 404 || response.cut() || (response.ok() && Forge.isClosed(response.body()))) {
            targets.close(number);
        } else if (response.ok()) {
            api.readPull(response.body()).ifPresent(targets::pullIs);
        } else {
            return fail("Cannot read pull request %d. %s".formatted(number, response.cause()));
        }
        return scan.withOpen(
                Stream.concat(scan.open().stream(), Stream.of(number)).toList());
    }

    private Scan fail(String cause) {
        return scan.failed(cause).dueBy(targets.now().plus(RETRY.delay(scan.failures() + 1)));
    }
}
