package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.workload.kind.FieldDiff;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Compares the translation of a service with its stored definition.
 *
 * @param dryRun asks the master what a definition would change
 */
record Updates(Function<JsonNode, Answer> dryRun, Consumer<String> warnings) {
    /** Leaves a service of release 0.4 as it is until its file changes, because the corrections would restart it. */
    void keepUnchanged(Service service) {
        var stored = service.stored();
        if (stored.isMissingNode() || stored.path("labels").has(StoredProject.SOURCE_LABEL)) {
            return;
        }
        var uncorrected = service.json().deepCopy();
        removeCorrections(service, uncorrected);
        if (!changesNothing(dryRun.apply(uncorrected))) {
            if (stored.has("residency")) {
                warnings.accept("'%s' has no record of its Compose file, so this file gets its volumes."
                        .formatted(service.id()));
            }
            return;
        }
        if (service.json().at("/upgradeStrategy/maximumOverCapacity").asDouble(1)
                < stored.at("/upgradeStrategy/maximumOverCapacity").asDouble()) {
            warnings.accept(
                    "Until '%s' changes, 'moor restart' and drains run two copies on its directory. To correct that now, with a restart, add --take-over."
                            .formatted(service.id()));
        }
        removeCorrections(service, service.json());
    }

    /** Rejects an update that would replace a container which holds the only copy of a directory's data. */
    static void checkUnsavedData(Service service, String directory, Answer plan) {
        if (FieldDiff.replaces(
                FieldDiff.ofComplete(plan.json().path("before"), plan.json().path("after")))) {
            throw FailedException.refused(
                    "Cannot update '%s'.".formatted(service.id()),
                    "The restart would delete what it has written to '%s', and an update cannot add a volume."
                            .formatted(directory),
                    "Save the data with 'moor exec %1$s -- tar -cC %2$s . > data.tar'. Then run 'moor rm %1$s' and the file again, which creates the volume."
                            .formatted(service.id(), directory));
        }
    }

    /** The master compares only the image's name, so a new image under the same tag is no change. */
    void warnOfSameTag(Service service, Answer plan) {
        var image = service.docker().path("image").asText();
        boolean pulled = service.docker().has("forcePullImage");
        boolean mayChange = service.get("build").present() || pulled || image.matches("(.*/)?[^:/]*(:latest)?");
        if (mayChange && !image.contains("@") && changesNothing(plan)) {
            warnings.accept(
                    "'%s' keeps its present image, even if '%s' was rebuilt. To deploy a new build, change the tag, or run 'moor restart %1$s'%3$s."
                            .formatted(service.id(), image, pulled ? "" : " once its agents have the image"));
        }
    }

    private static void removeCorrections(Service service, ObjectNode json) {
        for (var field : service.corrections()) {
            if (json.at(field.head()) instanceof ObjectNode parent) {
                parent.remove(field.last().getMatchingProperty());
            }
        }
    }

    private static boolean changesNothing(Answer plan) {
        return plan.ok()
                && plan.json().has("before")
                && FieldDiff.ofComplete(plan.json().path("before"), plan.json().path("after"))
                        .isEmpty();
    }
}
