package io.moorage.cli.workload.service;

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

    /** Waits for the app's own step of its deployment, unless detached. */
    void awaitStep() throws InterruptedException;

    /** Returns the JSON output, after {@link #awaitStep} of every app in the deployment. */
    JsonNode result() throws InterruptedException;

    @Override
    default JsonNode await() throws InterruptedException {
        awaitStep();
        return result();
    }
}
