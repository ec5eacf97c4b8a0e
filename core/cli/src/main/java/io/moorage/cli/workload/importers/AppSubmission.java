package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;

/** The submission of an app, which can be part of a {@link JointDeployment}. */
interface AppSubmission extends Submission {
    RunRequest request();

    /** Returns the definition in Marathon's syntax. */
    JsonNode app();

    /** Takes the place of {@link #submit} after a joint deployment has started. Returns the app's step in it. */
    int submittedJointly(Cluster cluster);

    /** Returns the JSON output once every app of a joint deployment has been awaited. */
    default JsonNode result(JsonNode awaited) throws InterruptedException {
        return awaited;
    }
}
