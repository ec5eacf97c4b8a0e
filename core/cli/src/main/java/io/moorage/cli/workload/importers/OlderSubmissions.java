package io.moorage.cli.workload.importers;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.kind.KindRun;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import java.util.Optional;

/** Chooses how a definition in an older syntax is submitted. */
public final class OlderSubmissions {
    private OlderSubmissions() {}

    /** Returns empty for a definition that needs no importer. */
    public static Optional<Submission> of(MasterClient master, RunRequest request) {
        return OlderKind.of(request.definition()).map(kind -> of(kind, master, request));
    }

    private static Submission of(OlderKind kind, MasterClient master, RunRequest request) {
        var definition = request.definition();
        if (definition.has(Definition.Trait.STORED_ONLY)) {
            return new StoredSubmission(master, request);
        }
        return switch (kind) {
            case SERVICE -> JointDeployment.submission(master, request);
            case CRON ->
                definition.namesKind()
                        ? new KindRun(master, request)
                        : new CronRun(request.verb(), master, definition, request.siblings());
            case BATCH -> definition.namesKind() ? new KindRun(master, request) : new BatchRun(master, request);
            case POD, OTHER -> new KindRun(master, request);
        };
    }
}
