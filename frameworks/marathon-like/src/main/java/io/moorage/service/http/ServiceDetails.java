package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import io.moorage.api.bundle.StoredImage;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.format.StoredForm;
import io.moorage.service.model.AppWriter;
import io.moorage.service.report.PortScheme;
import io.moorage.service.report.ProxyRoutes;
import io.moorage.service.report.PublishedAddresses;
import io.moorage.service.report.ScalingDescription;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.ReportText;
import io.moorage.workload.kind.Workload;
import java.util.LinkedHashSet;
import java.util.Optional;

/** Adds the lines of {@code moor describe}, {@code run} and {@code rm} to the report of an app or pod. */
record ServiceDetails(ServiceEngine engine, ServiceKind.Sources sources, Turn turn, App app) {
    /** The instances whose kept directories are listed. */
    private static final int KEPT_INSTANCES_MAX = 10;

    void addTo(Workload report) {
        var progress = new ServiceProgress(engine, app);
        var definition = AppWriter.write(app.definition());
        if (!app.definition().isPod()) {
            task(report, definition);
        }
        Optional.ofNullable(definition.at("/labels/MOORAGE_IMPORT_SOURCE").textValue())
                .ifPresent(source -> report.detail("imported", "from " + source));
        report.detail(
                "changed",
                "%s; task settings changed %s"
                        .formatted(Timestamps.print(app.version()), Timestamps.print(app.configVersion())));
        images(report);
        progress.deploymentSummary().ifPresent(text -> report.detail("deployment", text));
        ProgressJson.failure(engine, app).ifPresent(text -> report.detail("failed", text));
        engine.explain(app, turn.now()).nextTryAt().ifPresent(at -> report.detail("next retry", Timestamps.print(at)));
        var discovery = sources.discovery().apply(turn, app);
        addresses(report, discovery, progress.asleep());
        sources.scaling()
                .apply(turn, app.id())
                .ifPresent(state -> new ScalingDescription(report::detail).print(definition, state));
        if (progress.notice().isEmpty()) {
            afterRun(report, discovery);
        }
    }

    private void task(Workload report, JsonNode definition) {
        var spec = app.definition().spec();
        var command = spec.command().shell()
                ? spec.command().line()
                : String.join(
                        " ",
                        definition
                                .path("args")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList());
        var image = spec.image().map(StoredImage::abbreviate);
        if (command.isBlank()) {
            image.ifPresent(name -> report.detail("image", name));
        } else {
            report.detail(
                    "command",
                    command.strip() + image.map(" (in %s)"::formatted).orElse(""));
        }
        report.detail("resources", ReportText.resources(spec.sizes()) + " per instance");
        for (var volume : app.definition().options().persistentVolumes()) {
            report.detail(
                    "volume",
                    "%s, %s per instance".formatted(volume.containerPath(), ReportText.mebibytes(volume.sizeMib())));
        }
    }

    /** Reports the digests, and the data that is in no declared volume. */
    private void images(Workload report) {
        engine.state()
                .history(app.id())
                .digests()
                .of(app.configVersion())
                .forEach((image, digest) -> report.detail("digest", image + "@" + digest));
        var paths = new LinkedHashSet<String>();
        engine.state().instances(app.id()).stream()
                .filter(instance -> !instance.details().keptDirectories().isEmpty())
                .limit(KEPT_INSTANCES_MAX)
                .forEach(instance -> instance.details().keptDirectories().forEach((volume, path) -> {
                    paths.add(path);
                    report.afterRemoval("Anything written to '%s' stays for a day in Docker's volume '%s' on '%s'."
                            .formatted(path, volume, instance.place().host()));
                }));
        if (!paths.isEmpty()) {
            report.detail("data", String.join(", ", paths) + ": only on each instance's agent, without snapshots");
        }
    }

    private void addresses(Workload report, JsonNode discovery, boolean asleep) {
        if (discovery.path("hiddenFromDns").asBoolean()
                && app.definition().behavior().wording().mesosDnsNames()) {
            report.detail("DNS name", "none; a team's service needs 'publish', 'routes' or visibleTo: \"*\"");
        }
        PublishedAddresses.print(discovery, asleep, report::detail);
        ProxyRoutes.print(discovery, report::detail);
        if (ProxyRoutes.usesCertificates(discovery)) {
            report.usesCertificates();
        }
    }

    private void afterRun(Workload report, JsonNode discovery) {
        if (StoredForm.of(app.definition()).findValues("publish").stream()
                .anyMatch(value -> value.isTextual() || value.asBoolean())) {
            ProxyRoutes.printPorts(discovery, report::afterRun);
        }
        ProxyRoutes.printUrls(discovery, report::afterRun);
        // The firewall closes the instances' addresses to the user's host.
        if (discovery.has("protection")) {
            if (!discovery.has("urls")
                    && !app.definition().isPod()
                    && !app.definition().networking().ports().isEmpty()) {
                report.afterRun(
                        "Its ports are protected. Connect with 'moor port-forward %s 8080:PORT0'.".formatted(app.id()));
            }
            return;
        }
        boolean proxiedAsHttp = app.definition().networking().ports().stream()
                .limit(1)
                .anyMatch(port ->
                        port.exposure().isServed() && port.exposure().proxy().http());
        engine.state().instances(app.id()).stream()
                .filter(one -> !one.isPod() && one.state() == TaskState.TASK_RUNNING)
                .map(Instance::place)
                .filter(place -> !place.ports().isEmpty())
                .findFirst()
                .ifPresent(place ->
                        report.afterRun(PortScheme.ofFirstPort(AppWriter.write(app.definition()), proxiedAsHttp)
                                + (place.ip().isEmpty() ? place.host() : place.ip()) + ":"
                                + place.ports().getFirst()));
    }
}
