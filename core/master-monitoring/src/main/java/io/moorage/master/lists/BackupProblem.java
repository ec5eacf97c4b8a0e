package io.moorage.master.lists;

import io.moorage.engine.notice.Subject;
import java.util.Optional;

/** The problem of backups that are late, failing or incomplete. */
final class BackupProblem {
    private BackupProblem() {}

    /** The cause can name paths and buckets, so only operators see it. */
    static Optional<Problem> of(Optional<String> cause, boolean operator) {
        return cause.map(message -> new Problem(
                false,
                "backup",
                Subject.CLUSTER,
                "Backups are late or incomplete",
                operator ? message : "An operator can see the cause."));
    }
}
