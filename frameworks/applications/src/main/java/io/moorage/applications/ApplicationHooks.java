package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.OperatorHooks;
import io.moorage.workload.operator.StoredWorkload;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.variables.Variables;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects the role, the history and the reports of applications to the operator library. */
final class ApplicationHooks implements OperatorHooks {
    /** An application whose parts all name one role is in that role, so that their team sees it. */
    @Override
    public Role role(String id, Role requested, JsonNode definition) {
        var values = new HashMap<String, String>();
        definition.path("variables").forEachEntry((name, value) -> values.put(name, value.asText()));
        var named = definition
                .path("parts")
                .valueStream()
                .map(part -> part.path("role").asText())
                .distinct()
                .toList();
        var role = requested;
        if (named.size() == 1 && !named.getFirst().isEmpty()) {
            try {
                role = new Role(Variables.fill(JsonText.object().put("role", named.getFirst()), values)
                        .path("role")
                        .asText());
            } catch (IllegalArgumentException invalid) {
                // The check of the parts reports it with the part's name.
            }
        }
        var base = role;
        return Environment.ofId(id).map(environment -> environment.role(base)).orElse(base);
    }

    @Override
    public Optional<ObjectNode> submissionOf(String action, JsonNode arguments, StoredWorkload workload) {
        if (action.equals(ApplicationOperator.EXPIRE)) {
            if (Environment.ofId(workload.id()).isEmpty()) {
                throw new RejectedException(
                        422,
                        "Cannot expire application '%s': only an environment can. Use 'moor rm'."
                                .formatted(workload.id()));
            }
            return Optional.empty();
        }
        var request = action.equals("rollback")
                ? ReleaseHistory.rollback(workload, arguments)
                : ReleaseHistory.promotion(workload, arguments);
        return Optional.of(request.put("force", arguments.path("force").asBoolean()));
    }

    @Override
    public Optional<OwnVersions> versions() {
        return Optional.of(new ReleaseHistory());
    }

    @Override
    public void addToReport(StoredWorkload workload, Workload report) {
        ApplicationReport.addTo(workload, report.generatedDefinition());
    }

    @Override
    public void addDetails(StoredWorkload workload, Workload report) {
        new ApplicationSummary(workload).addDetails(report);
    }

    @Override
    public void addColumns(StoredWorkload workload, Workload report) {
        new ApplicationSummary(workload).addColumns(report);
    }

    @Override
    public List<Result> results(StoredWorkload workload) {
        return new ApplicationSummary(workload).results();
    }

    @Override
    public Optional<KindPage> kindPage(Supplier<List<StoredWorkload>> visible) {
        return Optional.of(ApplicationPages.list(visible));
    }

    @Override
    public Optional<Page> page(StoredWorkload workload) {
        return Optional.of(ApplicationPages.of(workload));
    }
}
