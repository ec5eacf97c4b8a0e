package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.operator.FieldInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The request for a release. */
public record Application(
        @FieldInfo(
                "The definitions of the workloads. They may have ${var.NAME}, and name local files by their bundles' IDs.")
        List<JsonNode> parts,

        @FieldInfo("The values of ${var.NAME}.") Map<String, String> variables,

        @FieldInfo("The bundle of an archive from which a job reads the parts.")
        Optional<String> archive,

        @FieldInfo("The directory or file in the archive.") Optional<String> path,

        @FieldInfo("The commit of the files, for the history.")
        Optional<String> commit,

        @FieldInfo("Remove the workloads that are no longer among the parts, and keep their volumes.")
        boolean prune,

        @FieldInfo("Do not wait for a job that an unfinished release is running.")
        boolean force,

        @FieldInfo("Take workloads from other owners.") boolean takeOver,
        @FieldInfo("Let other applications take the parts.") boolean shared,

        @FieldInfo("How long new instances must stay up. By default, 3s in a new service without a check.")
        Optional<Duration> watch,

        @FieldInfo(value = "Remove the environment and destroy its volumes this long after the request.", min = 1)
        Optional<Duration> expire,

        @FieldInfo("The application or environment from whose snapshots this environment's new volumes start.")
        Optional<String> volumesFrom,

        @FieldInfo(
                "The host name for an environment's shortest one. Each other gets its first label and a hyphen before it.")
        Optional<String> host,

        @FieldInfo("Any text. An archive's request that has one starts no release if it is repeated.")
        Optional<String> key,

        @FieldInfo("Where the files are. A request from another origin needs 'takeOver'.")
        Optional<String> origin,

        @FieldInfo("The client has already filled in values of this environment, so the release cannot be promoted.")
        boolean resolved,

        @FieldInfo("Workloads with this 'source' can become parts.")
        Optional<String> formerSource,

        @FieldInfo("The definitions of existing workloads that form the first release of a new application.")
        List<JsonNode> adopt,

        @FieldInfo("The release to which this one returns. 'moor rollback' sets it.")
        Optional<Integer> rollbackTo,

        @FieldInfo("The release that this one copies. 'moor promote' sets it.")
        Optional<String> promotedFrom) {

    public Application {
        if (parts.isEmpty() == archive.isEmpty()) {
            throw new IllegalArgumentException(
                    "it needs either 'parts' or 'archive'. To remove all parts, use 'moor rm'.");
        }
    }
}
