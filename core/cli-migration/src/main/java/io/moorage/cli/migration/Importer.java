package io.moorage.cli.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.migration.plan.Item;
import io.moorage.cli.migration.plan.Item.Change;
import io.moorage.cli.migration.plan.Item.Status;
import io.moorage.cli.migration.plan.JobSpec;
import io.moorage.cli.migration.plan.ServiceSpec;
import io.moorage.codec.ResourceJsonWriter;
import io.moorage.protocol.api.MaintenanceApi;
import io.moorage.protocol.api.RoleApi;
import io.moorage.protocol.api.VolumeApi;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Validates the items of a plan with this cluster's dry runs, and applies them. */
final class Importer {
    /** Fields that this cluster reads but stores under another name. */
    private static final Set<String> RENAMED =
            Set.of("uris", "ports", "portDefinitions", "ipAddress", "residency", "schedule", "epsilon");

    private final MasterClient master;
    private final Set<String> acceptedJobs = new HashSet<>();

    /** The revision that each update replaces, so that it fails if the workload was started meanwhile. */
    private final Map<String, String> revisions = new HashMap<>();

    Importer(MasterClient master) {
        this.master = master;
    }

    /** Changes nothing. Call it in the order of the plan. */
    Item validate(Item item) {
        return switch (item.change().orElse(null)) {
            case Change.Service service -> validate(item, service);
            case Change.Job job -> validate(item, job);
            case Change.Group group ->
                outcome(item, master.put(groupPath(item) + "?dryRun=true", group.settings()), Status.SKIPPED);
            case null, default -> item;
        };
    }

    private Item validate(Item item, Change.Service service) {
        if (!pin(item, "/v2/definition", stored -> new ServiceSpec(stored).instances() == 0)) {
            return item.rejected(Status.SKIPPED, "It was started or removed here during the import.");
        }
        var answer = master.post("/v2/definition?dryRun=true" + revision(item), Optional.of(service.definition()));
        return validated(item, answer, service.definition(), answer.json().path("definition"));
    }

    private Item validate(Item item, Change.Job job) {
        if (!pin(item, "/v1/scheduler/definition", stored -> !new JobSpec(stored).enabled())) {
            return item.rejected(Status.SKIPPED, "It was resumed or removed here during the import.");
        }
        var body = Json.object().<ObjectNode>set("job", job.definition());
        new JobSpec(job.definition())
                .parents().stream().filter(acceptedJobs::contains).forEach(body.putObject("pending")::putArray);
        var answer = master.post("/v1/scheduler/dry-run", Optional.of(body));
        if (answer.ok()) {
            acceptedJobs.add(item.id());
        }
        return validated(item, answer, job.definition(), answer.json().path("after"));
    }

    private boolean pin(Item item, String path, Predicate<JsonNode> stopped) {
        if (item.status() != Status.UPDATE) {
            return true;
        }
        var stored = master.get(MasterClient.path(path, item.id()));
        revisions.put(item.id(), stored.json().path("revision").asText());
        return stored.ok() && stopped.test(stored.json().path("definition"));
    }

    private String revision(Item item) {
        return Optional.ofNullable(revisions.get(item.id()))
                .map(revision -> "&revision=" + MasterClient.query(revision))
                .orElse("");
    }

    private static Item validated(Item item, Answer answer, JsonNode given, JsonNode stored) {
        var ignored = given.propertyStream()
                .filter(field -> !stored.has(field.getKey()) && !RENAMED.contains(field.getKey()))
                .filter(field -> isSet(field.getValue()))
                .map(field -> "Field '%s' is ignored here.".formatted(field.getKey()))
                .toList();
        return outcome(item.noting(ignored), answer, Status.SKIPPED);
    }

    private static boolean isSet(JsonNode value) {
        return value.isContainerNode() ? !value.isEmpty() : !value.asText("").matches("|false|0|0\\.0|\\*");
    }

    Item apply(Item item) {
        var done = item.with(item.status() == Status.UPDATE ? Status.UPDATED : Status.CREATED);
        return item.change()
                .map(change -> outcome(done, send(item, change), Status.FAILED))
                .orElse(item);
    }

    private Answer send(Item item, Change change) {
        return switch (change) {
            case Change.Service service ->
                master.post("/v2/definition?dryRun=false" + revision(item), Optional.of(service.definition()));
            case Change.Job job ->
                master.post("/v1/scheduler/definition?dryRun=false" + revision(item), Optional.of(job.definition()));
            case Change.Group group -> master.put(groupPath(item), group.settings());
            case Change.Quota quota ->
                master.send(ApiRequest.of(RoleApi.SET_QUOTA, item.id())
                        .with(new RoleApi.QuotaRequest(
                                Optional.of(quota.guarantees()), Optional.of(quota.limits()), Optional.empty())));
            case Change.Weight weight ->
                master.send(
                        ApiRequest.of(RoleApi.SET_WEIGHT, item.id()).with(new RoleApi.WeightRequest(weight.weight())));
            case Change.Reserve reserve ->
                master.send(ApiRequest.of(VolumeApi.RESERVE, reserve.agentId())
                        .with(new VolumeApi.ResourcesRequest(
                                Json.elements(Json.read(ResourceJsonWriter.text(reserve.resources()))))));
            case Change.Maintenance maintenance -> schedule(maintenance.window());
        };
    }

    private Answer schedule(MaintenanceApi.MaintenanceWindow window) {
        var request = ApiRequest.of(MaintenanceApi.GET_MAINTENANCE_SCHEDULE);
        var current = master.send(request);
        if (!current.ok()) {
            return current;
        }
        var windows = new ArrayList<>(request.read(current).windows());
        windows.add(window);
        return master.send(ApiRequest.of(MaintenanceApi.SET_MAINTENANCE_SCHEDULE)
                .with(new MaintenanceApi.MaintenanceSchedule(windows)));
    }

    private static String groupPath(Item item) {
        return MasterClient.path("/v2/groups", item.id());
    }

    /** A rejection concerns one item. An outage or an expired token ends the import. */
    private static Item outcome(Item item, Answer answer, Status rejected) {
        if (answer.unavailable() || answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            answer.orFail("Cannot import %s '%s'.".formatted(item.kind(), item.id()), "Repeat the command.");
        }
        return answer.ok() ? item : item.rejected(rejected, answer.reason());
    }
}
