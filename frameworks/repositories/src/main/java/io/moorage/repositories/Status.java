package io.moorage.repositories;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the operator knows about a repository.
 *
 * @param submission the number of the last definition that it has seen
 * @param forge the server's API, once it is found
 * @param runs the number of the newest {@link Target.Run}
 * @param history the runs that have ended, newest first
 */
public record Status(
        long submission,
        Optional<Forge> forge,
        Scan scan,
        Webhook webhook,
        long runs,
        List<Target> targets,
        List<Target> history,
        Outbox outbox) {
    static final Status FIRST =
            new Status(0, Optional.empty(), Scan.FIRST, Webhook.NONE, 0, List.of(), List.of(), Outbox.EMPTY);

    /**
     * The registration at the server.
     *
     * @param key the address and the secret's version that were last tried
     * @param obsolete the ID of the webhook to remove before adding one, or 0 for none; absent until the webhooks are listed
     * @param problem why it has failed, or empty
     */
    public record Webhook(String key, Optional<Long> obsolete, String problem, Instant triedAt) {
        static final Webhook NONE = new Webhook("", Optional.empty(), "", Instant.EPOCH);
    }

    /** The commit statuses that are still to be sent, oldest first, and why the last one was not accepted. */
    public record Outbox(List<CommitStatus> statuses, String problem, Instant retryAt) {
        static final Outbox EMPTY = new Outbox(List.of(), "", Instant.EPOCH);
    }
}
