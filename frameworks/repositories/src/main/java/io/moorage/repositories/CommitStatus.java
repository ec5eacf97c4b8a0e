package io.moorage.repositories;

/**
 * A result that is still to be sent to the server.
 *
 * @param run the number of the {@link Target.Run}
 * @param ref the branch, or the reference of a fork's pull request
 * @param link empty for none
 */
public record CommitStatus(
        long run, String commit, String ref, String context, State state, String description, String link) {

    /** The states that the servers have in common. */
    public enum State {
        WAITING,
        RUNNING,
        SUCCEEDED,
        FAILED,
        CANCELED
    }

    boolean replaces(CommitStatus earlier) {
        return commit.equals(earlier.commit) && context.equals(earlier.context);
    }
}
