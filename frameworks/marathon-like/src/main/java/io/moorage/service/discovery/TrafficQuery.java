package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.traffic.Traffic;
import io.moorage.service.traffic.TrafficJson;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Serves {@code GET /v2/discovery/traffic}: the figures of all busy workloads, or of one and the services that it owns. */
record TrafficQuery(ServiceEngine engine, PublishedWorkloads published, Proxies proxies) {
    /** @param queued whether Traefik passes its requests through the queues, which count them */
    private record Routed(CatalogEntry entry, boolean queued, Predicate<Instant> current) {}

    Response answer(Turn turn, Call call) {
        var seconds = call.parameter("seconds").orElse(Long.toString(Traffic.PERIOD.toSeconds()));
        if (!seconds.matches("[1-9]\\d{0,2}") || Integer.parseInt(seconds) > TrafficJson.SECONDS_MAX) {
            return Answer.message(
                    400,
                    "Cannot read the requests of '%.20s' seconds: the limit is %d. Use a number from 1 to that."
                            .formatted(seconds, TrafficJson.SECONDS_MAX));
        }
        var figures = new TrafficJson(engine.state().traffic(), turn.now(), Integer.parseInt(seconds));
        var name = call.parameter("workload");
        boolean series = name.isPresent() && call.flag("series", false);
        var json = JsonText.object().put("seconds", figures.seconds());
        if (series) {
            figures.addTimes(json);
        }
        var items = json.putArray("items");
        select(turn, name, figures)
                .forEach(routed -> item(routed, figures).ifPresent(item -> {
                    items.add(item);
                    if (series) {
                        figures.addSeries(item, routed.entry().id());
                    }
                }));
        return Answer.json(200, json);
    }

    private Stream<Routed> select(Turn turn, Optional<String> name, TrafficJson figures) {
        var apps = engine.view(turn).apps().stream()
                .filter(app -> name.map(given -> matches(app, given))
                        .orElseGet(() -> figures.hasRequests(app.id().value())))
                .map(app -> new Routed(
                        CatalogEntry.of(engine.state(), app),
                        app.definition().requestScale().isPresent(),
                        version -> version.equals(app.configVersion())
                                || app.sameConfigs().contains(version)));
        var others = published
                .visibleTo(turn.caller())
                .filter(held -> name.map(held.workload().name()::equals)
                        .orElseGet(() -> figures.hasRequests(
                                PublishedWorkload.catalogId(held.workload().name()))))
                .map(held -> new Routed(held.entry(), held.workload().queue().isPresent(), version -> false));
        return Stream.concat(apps, others);
    }

    private static boolean matches(App app, String name) {
        var id = app.id().value();
        var kind = app.definition().isPod() ? "pod:" : "service:";
        return name.equals(kind + id)
                || name.equals(kind + id.substring(1))
                || app.definition()
                        .owner()
                        .filter(owner -> owner.name().equals(name))
                        .isPresent();
    }

    /** Without requests, a workload is listed only if a proxy serves a route or a published port of it. */
    private Optional<ObjectNode> item(Routed routed, TrafficJson figures) {
        var entry = routed.entry();
        var ports = entry.networking().ports();
        var frontends = proxies.frontends(entry.role()).stream()
                .filter(frontend -> IntStream.range(0, ports.size())
                        .anyMatch(index -> (ports.get(index).exposure().isServed()
                                        || !entry.routes(index).isEmpty())
                                && frontend.serves(
                                        ports.get(index).exposure().proxy().groups())))
                .toList();
        boolean hasRequests = figures.hasRequests(entry.id());
        if (frontends.isEmpty() && !hasRequests) {
            return Optional.empty();
        }
        var json = JsonText.object()
                .put("kind", entry.kind())
                .put("id", entry.workload())
                .put("role", entry.role().value());
        List<Optional<String>> gaps =
                frontends.stream().map(frontend -> gap(routed, frontend)).toList();
        gaps.stream().flatMap(Optional::stream).distinct().forEach(json.putArray("uncounted")::add);
        if (hasRequests || gaps.contains(Optional.<String>empty())) {
            figures.addFigures(json, entry.id(), routed.current());
        }
        return Optional.of(json);
    }

    /** Returns why a proxy's requests for a workload are missing. */
    private Optional<String> gap(Routed routed, Proxies.Frontend frontend) {
        if (frontend.reader().traefik() && !routed.queued()) {
            return Optional.of("Requests through Traefik are not counted.");
        }
        if (!frontend.reportsTraffic()) {
            return Optional.of("A proxy does not report its requests. Upgrade that proxy.");
        }
        return engine.state().traffic().lacksRoom(routed.entry().id())
                ? Optional.of("A release is not counted, because the cluster or the team has too many with requests.")
                : Optional.empty();
    }
}
