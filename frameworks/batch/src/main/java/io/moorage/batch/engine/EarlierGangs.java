package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.Requester;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.StoredDefinition;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives {@code torchVariables: false} to the gangs that release 0.3 or earlier stored, because they may use the names of
 * PyTorch's variables for something else.
 */
public final class EarlierGangs {
    /** The field in which release 0.5 recorded the defaults of a job or stored definition. */
    private static final String FIELD = "defaults";

    /** The master's setting with the defaults that apply to a record without the field. */
    private static final String SETTING = "cluster_defaults";

    private static final Set<String> EARLIER = Set.of("0.2", "0.3");

    private EarlierGangs() {}

    /** Marks a record as one that needs no migration. {@code PreviousRelease} reads the value too. */
    static ObjectNode mark(ObjectNode record) {
        return record.put(FIELD, "0.5");
    }

    /** Rewrites the loaded definitions. No task restarts. */
    public static void migrate(BatchState state, Start start) {
        for (var job : List.copyOf(state.jobs())) {
            if (omitsChoice(job.definition())
                    && isEarlier(start, StateKey.JOB.of(job.id()), StateKey.COURSE.of(job.id()))) {
                state.redefine(job, job.definition().withoutTorchVariables());
            }
        }
        for (var stored : state.stored().all(Requester.UNRESTRICTED).toList()) {
            if (stored.jobs().stream().anyMatch(EarlierGangs::omitsChoice)
                    && isEarlier(start, StateKey.STORED.of(stored.id()))) {
                var jobs = stored.jobs().stream()
                        .map(job -> omitsChoice(job) ? job.withoutTorchVariables() : job)
                        .toList();
                state.stored().store(new StoredDefinition(stored.id(), stored.parameters(), jobs));
            }
        }
    }

    /** Keeps the choice of existing jobs, so that the unchanged file of a migrated gang does not discard its results. */
    public static List<JobDefinition> resubmitted(List<JobDefinition> given, List<JobDefinition> existing) {
        return given.stream()
                .map(job -> omitsChoice(job)
                                && existing.stream()
                                        .anyMatch(old -> old.id().equals(job.id())
                                                && !old.options().hasTorchVariables())
                        ? job.withoutTorchVariables()
                        : job)
                .toList();
    }

    /** A gang with a field that release 0.3 lacked has always had the variables. */
    private static boolean omitsChoice(JobDefinition job) {
        var options = job.options();
        return job.gang()
                && options.torchVariables().isEmpty()
                && options.ports() == 0
                && options.leaseSeconds().isEmpty()
                && options.outputsFrom().isEmpty();
    }

    private static boolean isEarlier(Start start, String... keys) {
        return EARLIER.contains(Stream.of(keys)
                .flatMap(key -> Stream.ofNullable(start.state().get(key)))
                .map(record -> JsonText.parse(record.toUtf8()))
                .flatMap(parsed -> parsed instanceof Parsed.Document document
                        ? document.node().optional(FIELD).stream()
                        : Stream.empty())
                .map(JsonNode::asText)
                .findFirst()
                .orElse(start.config().getOrDefault(SETTING, "")));
    }
}
