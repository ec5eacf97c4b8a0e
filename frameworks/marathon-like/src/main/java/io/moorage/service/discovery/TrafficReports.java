package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.service.autoscale.RequestScaler;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppId;
import io.moorage.service.traffic.Sample;
import io.moorage.service.traffic.Traffic;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.util.Optional;

/** Takes the requests that proxies have counted, for the workloads that the caller may see. */
record TrafficReports(ServiceEngine engine, RequestScaler scaler, PublishedWorkloads published)
        implements EngineListener {
    private static final long AGE_MILLIS_MAX = Duration.ofDays(1).toMillis();

    /** Takes one numbered report. A late one, after an outage, counts for the time when it was taken. */
    void add(Turn turn, String proxy, JsonNode report) {
        var traffic = engine.state().traffic();
        if (!traffic.isNew(proxy, report.path("sequence").asLong())) {
            return;
        }
        var at = turn.now().minusMillis(Math.clamp(report.path("ageMillis").asLong(), 0, AGE_MILLIS_MAX));
        var view = engine.view(turn);
        for (var entry : report.path("samples")) {
            var sample = Sample.read(entry);
            var app = AppId.parse(sample.id())
                    .filter(id -> id.value().equals(sample.id()))
                    .flatMap(view::app);
            app.ifPresent(known -> scaler.count(turn, known.id(), sample));
            app.map(known -> new Traffic.Name(known.definition().isPod() ? "pod" : "service", sample.id(), role(known)))
                    .or(() -> published
                            .find(sample.id(), turn.caller())
                            .filter(held -> sample.id().startsWith("/"))
                            .map(PublishedWorkload::workload)
                            .map(other -> new Traffic.Name(other.kind(), other.id(), other.role())))
                    .filter(name -> sample.counts().requests() > 0)
                    .ifPresent(name -> traffic.add(sample, name, at, turn.now()));
        }
    }

    @Override
    public void appChanged(Optional<App> before, Optional<App> after) {
        if (before.isPresent() && !before.map(TrafficReports::role).equals(after.map(TrafficReports::role))) {
            engine.state().traffic().remove(before.get().id().value());
        }
    }

    private static Role role(App app) {
        return app.definition().roles().role();
    }
}
