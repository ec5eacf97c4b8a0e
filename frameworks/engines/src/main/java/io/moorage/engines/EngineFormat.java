package io.moorage.engines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.engines.cluster.Cluster;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.cluster.EngineRoutes;
import io.moorage.engines.cluster.PortProtection;
import io.moorage.engines.model.ClusterReader;
import io.moorage.engines.model.FormatTemplates;
import io.moorage.engines.model.StoredForm;
import io.moorage.engines.template.Templates;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.NotifySpec;
import io.moorage.workload.spec.Origin;
import io.moorage.workload.spec.SpecReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates and stores the definitions of engines. */
record EngineFormat(EngineKind kind, Clusters clusters) implements KindFormat {
    private static final String TEMPLATE = "template";
    private static final List<String> SIZE_FIELDS = List.of("instances", "scale", "count");
    private static final String HISTORY_ADDRESS = "mapreduce.jobhistory.address";

    @Override
    public List<FieldTable> tables() {
        return List.of(BundledFields.engine());
    }

    @Override
    public Prepared prepare(Change change, Values values) {
        EngineKind.checkSize(values.json(), "fetch");
        return prepare(change, values, false);
    }

    /** Prepares the conversion of a definition in the older syntax, or rejects it. */
    Prepared prepareImport(Change change, EngineImport older) {
        var converted = clusters.find(change.id())
                .filter(cluster -> cluster.phase() == Cluster.Phase.ACTIVE)
                .flatMap(cluster -> older.convertFor(cluster)
                        .filter(found ->
                                templateToKeep(cluster, found.definition()).isPresent()))
                .orElseGet(older::convert);
        if (!converted.lost().isEmpty()) {
            throw new RejectedException(
                    422,
                    "Cannot convert '%s' to the format 'moorage: 1': %s Change that setting."
                            .formatted(change.id(), converted.lost().getFirst()));
        }
        var problems = new Problems(Dialect.NATIVE);
        var values = BundledFields.engine().read(converted.definition(), problems);
        return Optional.of(values)
                .filter(Values::isValid)
                .map(valid -> prepare(change, valid, true))
                .filter(any -> values.isValid())
                .orElseThrow(() -> RejectedException.invalid(problems));
    }

    private Prepared prepare(Change change, Values values, boolean imported) {
        var definition = values.json();
        var stored = clusters.find(change.id());
        var running = stored.filter(cluster -> cluster.phase() == Cluster.Phase.ACTIVE);
        var recovery = new FlinkRecovery(values, stored);
        var latest = recovery.template()
                .orElseGet(() -> FormatTemplates.complete(
                        definition.get(TEMPLATE).isObject()
                                ? definition.get(TEMPLATE)
                                : Templates.find(values.text(TEMPLATE)).orElseThrow()));
        stored.ifPresentOrElse(
                cluster -> FormatTemplates.keepVolumeNames(cluster.template(), latest),
                () -> nameVolume(change, definition, latest));
        var kept = running.filter(recovery::suits).flatMap(cluster -> templateToKeep(cluster, definition));
        var template = kept.orElse(latest);
        var spec = ClusterReader.read(template, definition, values.cursor().problems());
        var routes = Optional.of(values).filter(Values::isValid).map(valid -> EngineRoutes.read(valid, spec));
        if (!values.isValid()) {
            return new Prepared(definition, () -> {});
        }
        var role = EngineKind.role(change, spec);
        routes.ifPresent(own -> own.admit(change.turn().caller(), role));
        if (!role.equals(Role.DEFAULT)) {
            definition.put("role", role.value());
        }
        var complete = FormatTemplates.withDigests(template, spec, stored.map(clusters::spec));
        StoredForm.setImported(complete, imported);
        if (spec.hasVolumes()
                && FormatTemplates.volumeSuffix(complete).isEmpty()
                && stored.filter(clusters::hasOwnVolumes).isEmpty()) {
            FormatTemplates.setVolumeSuffix(
                    complete, "-%.6s".formatted(change.turn().entropy().hex()));
        }
        var cluster = kind.admit(
                change, spec, complete, BundledFields.engine().read(definition).json());
        // The other writers are checked with the definition's submission.
        cluster.volumeUses(spec).stream()
                .filter(use -> use.claim().access() == VolumeClaim.Access.PARALLEL_WRITE)
                .flatMap(use -> change.turn().volumes().rejection(List.of(use)).stream())
                .findFirst()
                .ifPresent(message -> {
                    throw new RejectedException(409, message);
                });
        boolean outdated = kept.isPresent()
                && definition.get(TEMPLATE).isTextual()
                && !FormatTemplates.sameSettings(
                        spec, ClusterReader.read(latest, definition, new Problems(Dialect.NATIVE)));
        var warnings = new ArrayList<>(recovery.warning().stream().toList());
        stored.ifPresent(before -> warnings.addAll(
                kind.restartWarnings(before, ClusterReader.read(complete, definition, new Problems(Dialect.NATIVE)))));
        if (PortProtection.isOpenByAccident(cluster, spec)) {
            warnings.add(
                    "'%s' stays open to the network until a change restarts all its components. To protect it now, run 'moor rm %1$s' and repeat this command."
                            .formatted(change.id()));
        }
        if (outdated) {
            warnings.add("'%s' keeps an earlier release's template '%s', until a change restarts all its components."
                    .formatted(change.id(), values.text(TEMPLATE)));
        }
        if (definition.findValuesAsText(HISTORY_ADDRESS).stream().anyMatch(String::isBlank)) {
            warnings.add(
                    "With an empty '%s', Hadoop's clients can report a failed job as successful. Remove the setting."
                            .formatted(HISTORY_ADDRESS));
        }
        Runnable store = () -> {
            clusters.put(cluster);
            clusters.records().submitted(change.id(), change.turn().entropy());
        };
        return new Prepared(definition, store, warnings);
    }

    /** The name is random because named volumes outlive a purge, after which a new cluster must not find the old metadata. */
    private static void nameVolume(Change change, JsonNode definition, ObjectNode template) {
        var component = Templates.WITH_SNAPSHOTS.get(definition.get(TEMPLATE).asText());
        if (component != null) {
            FormatTemplates.nameVolume(
                    template,
                    component,
                    "%s-%s-%.6s"
                            .formatted(
                                    change.id(),
                                    component,
                                    change.turn().entropy().hex()));
        }
    }

    /** Returns the cluster's copy of the template, unless the change restarts all components anyway or needs a newer one. */
    private Optional<JsonNode> templateToKeep(Cluster cluster, JsonNode definition) {
        return cluster.source().copyOf(definition.get(TEMPLATE)).filter(template -> {
            var problems = new Problems(Dialect.NATIVE);
            var spec = ClusterReader.read(template, definition, problems);
            return problems.all().isEmpty() && !FormatTemplates.restartsAll(clusters.spec(cluster), spec);
        });
    }

    @Override
    public Optional<Described> describe(Turn turn, String id) {
        return clusters.find(id).map(cluster -> {
            var described = cluster.source().describe(id, cluster.role());
            if (cluster.source().origin().isEmpty() && cluster.protect()) {
                described.definition().put("protected", true);
            }
            return described;
        });
    }

    /** A removed cluster is stored only for its volumes, so no folder lists it and either syntax can start it again. */
    @Override
    public Optional<Origin> origin(Turn turn, String id) {
        return clusters.find(id)
                .filter(cluster -> cluster.phase() == Cluster.Phase.ACTIVE)
                .flatMap(cluster -> cluster.source().origin());
    }

    /** A rollback keeps the size of each component. */
    @Override
    public void keepInRollback(ObjectNode current, ObjectNode earlier) {
        for (var component : current.path("components").properties()) {
            var sizes = component.getValue().<ObjectNode>deepCopy().retain(SIZE_FIELDS);
            boolean known = earlier.path(TEMPLATE).equals(current.path(TEMPLATE))
                    && (earlier.path("components").has(component.getKey()) || sizes.equals(component.getValue()));
            if (known && !sizes.isEmpty() && FieldTable.selects(current) == FieldTable.selects(earlier)) {
                earlier.withObjectProperty("components")
                        .withObjectProperty(component.getKey())
                        .remove(SIZE_FIELDS)
                        .setAll(sizes);
            }
        }
    }

    @Override
    public boolean needsRestart(Turn turn, String id) {
        return clusters.find(id)
                .filter(cluster -> cluster.phase() != Cluster.Phase.ACTIVE
                        || clusters.hasGivenUp(cluster)
                        || JobReport.of(clusters, cluster, turn.now())
                                .filter(job -> job.state() == Workload.State.FAILED)
                                .isPresent())
                .isPresent();
    }

    @Override
    public boolean restartsOnRetry(Turn turn, String id) {
        return clusters.exists(id) && needsRestart(turn, id);
    }

    /** A submission would start a streaming job that has ended, and components that have given up. */
    @Override
    public boolean changeSource(Change change, String source) {
        var active = clusters.find(change.id()).filter(cluster -> cluster.phase() == Cluster.Phase.ACTIVE);
        active.ifPresent(cluster -> clusters.setSource(cluster, source));
        return active.isPresent();
    }

    @Override
    public Map<String, String> images(Turn turn, String id) {
        return clusters.find(id).map(clusters::digests).orElse(Map.of());
    }

    @Override
    public void pinImages(Change change) {
        clusters.find(change.id()).ifPresent(cluster -> clusters.pinImages(cluster, change.images()));
    }

    @Override
    public Described convert(Turn turn, ObjectNode older) {
        var problems = new Problems(Dialect.NATIVE);
        var cursor = new Cursor(older, problems);
        var id = kind.readId(cursor);
        var role = SpecReader.role(cursor).orElse(Role.DEFAULT);
        var notify = NotifySpec.read(cursor);
        if (!problems.all().isEmpty()) {
            throw RejectedException.invalid(problems);
        }
        var converted = new EngineImport(id, role, older.deepCopy().without(NotifySpec.FIELD)).convert();
        notify.ifPresent(spec -> NotifyField.write(converted.definition(), spec));
        return converted;
    }
}
