package io.moorage.repositories;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A branch or pull request, and how far its newest commit has come.
 *
 * @param name the branch, or {@code #7}
 * @param application the ID of the application that it is released as
 * @param title the commit's subject and author
 * @param since when the phase began
 * @param url where the last release that succeeded is served, or empty
 */
public record Target(
        String name,
        String application,
        Source source,
        String commit,
        String title,
        Run run,
        Phase phase,
        Instant since,
        String message,
        String url) {
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");
    private static final int MESSAGE_LENGTH_MAX = 600;

    /** Starts the message of a run whose task cannot start. */
    static final String SECRET_MISSING = "A secret is missing. ";

    /** The steps in their order, and the results. */
    public enum Phase {
        /** The commit is from a fork, and runs nothing until a member approves it. */
        APPROVAL,
        QUEUED,
        CHECKOUT,
        TESTING,
        RELEASING,
        SUCCEEDED,
        FAILED,
        /** The request is open, but its preview is removed. */
        EXPIRED,
        /** The target is forgotten once its preview is removed. */
        CLOSED;

        boolean ended() {
            return compareTo(SUCCEEDED) >= 0;
        }

        boolean removes() {
            return this == EXPIRED || this == CLOSED;
        }

        String word() {
            return switch (this) {
                case APPROVAL -> "needs approval";
                case CHECKOUT -> "checking out";
                case QUEUED, TESTING, RELEASING, SUCCEEDED, FAILED, EXPIRED, CLOSED -> name().toLowerCase(Locale.ROOT);
            };
        }
    }

    /**
     * Where the commits come from.
     *
     * @param branch empty for a fork
     * @param pull the number of a pull request, or 0
     */
    public record Source(String ref, String branch, int pull, boolean fork) {}

    /**
     * One attempt to release a commit.
     *
     * @param number unique in the repository
     * @param settings the digest of the fields that the release depends on
     * @param bundle the commit's files, once they are stored
     * @param releaseBefore the number of the application's newest release before this one
     * @param logs the workload or task whose logs explain the phase, as a path in the console
     */
    public record Run(long number, String settings, Instant startedAt, String bundle, int releaseBefore, String logs) {
        /** The token of its children. */
        String token() {
            return "run-%d-%d".formatted(number, startedAt.toEpochMilli());
        }
    }

    static boolean isCommit(String text) {
        return COMMIT.matcher(text).matches();
    }

    boolean isPreview() {
        return source.pull() > 0;
    }

    boolean lacksSecret() {
        return !phase.ended() && message.startsWith(SECRET_MISSING);
    }

    String shortCommit() {
        return commit.substring(0, 10);
    }

    /** Returns the name of the environment, also for the application itself. */
    String environment() {
        return application.contains("/") ? application.replaceFirst(".*/", "") : Repository.PRODUCTION;
    }

    /** Returns the ID of the application that runs its tests. */
    String testApplication() {
        return application.replaceFirst("/.*", "") + "/" + environment() + "-test";
    }

    Optional<Instant> expiresAt(Repository repository) {
        return repository
                .previews()
                .filter(any -> isPreview())
                .map(previews -> run.startedAt().plus(previews.expire()));
    }

    Target in(Phase next, String text, Instant now) {
        return new Target(
                name,
                application,
                source,
                commit,
                title,
                run,
                next,
                next == phase ? since : now,
                Sentences.line(text, MESSAGE_LENGTH_MAX),
                next.removes() ? "" : url);
    }

    Target withFiles(String bundle, String commitTitle) {
        return with(
                new Run(run.number, run.settings, run.startedAt, bundle, run.releaseBefore, run.logs),
                commitTitle,
                url);
    }

    Target afterRelease(int number) {
        return with(new Run(run.number, run.settings, run.startedAt, run.bundle, number, run.logs), title, url);
    }

    Target withLogs(String logs) {
        return with(new Run(run.number, run.settings, run.startedAt, run.bundle, run.releaseBefore, logs), title, url);
    }

    Target servedAt(String address) {
        return with(run, title, address);
    }

    private Target with(Run changed, String newTitle, String newUrl) {
        return new Target(name, application, source, commit, newTitle, changed, phase, since, message, newUrl);
    }
}
