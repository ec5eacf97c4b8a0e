package io.moorage.cli.workload.importers;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import java.util.Optional;

/** Chooses how a cron job or batch job in the older syntax is submitted. */
public final class JobImporter {
    private JobImporter() {}

    /** Returns empty for any other definition, and for one that its kind's route reads. */
    public static Optional<Submission> submission(MasterClient master, RunRequest request) {
        var definition = request.definition();
        if (definition.has(Definition.Trait.STORED_ONLY)) {
            return Optional.of(new StoredSubmission(master, request));
        }
        return OlderKind.of(definition).filter(any -> !definition.namesKind()).flatMap(kind -> switch (kind) {
            case CRON -> Optional.of(new CronRun(request.verb(), master, definition, request.siblings()));
            case BATCH -> Optional.of(new BatchRun(master, request));
            case SERVICE, POD, OTHER -> Optional.empty();
        });
    }
}
