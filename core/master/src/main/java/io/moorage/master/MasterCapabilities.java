package io.moorage.master;

import io.moorage.link.Capabilities;
import io.moorage.master.MasterGroup.Place;
import io.moorage.master.http.MasterClientOptions;
import io.moorage.trust.MasterTrust;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The capabilities of the other masters, polled from their version endpoints. A master has none until it responds, and
 * keeps the last known ones while it is down. Standbys poll too, so that a new leader knows those of the failed one.
 * Thread-safe.
 */
final class MasterCapabilities {
    private static final Logger LOG = LoggerFactory.getLogger(MasterCapabilities.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Map<Place, Set<String>> others = new ConcurrentHashMap<>();

    MasterCapabilities(Optional<MasterGroup> group) {
        group.ifPresent(masters -> masters.places().stream()
                .filter(place -> !place.equals(masters.own()))
                .forEach(place -> others.put(place, Set.of())));
    }

    /** Polls until Vert.x is closed. */
    void start(Vertx vertx, Optional<MasterTrust> trust) {
        if (!others.isEmpty()) {
            var client = vertx.createHttpClient(MasterClientOptions.of(trust));
            vertx.setPeriodic(1, INTERVAL.toMillis(), timer -> others.keySet().forEach(place -> poll(client, place)));
        }
    }

    /** The capabilities of a member of the group, which may be this master. */
    Set<String> of(Place place) {
        return others.getOrDefault(place, Capabilities.MASTER);
    }

    /** The capabilities that every master has. */
    Set<String> common() {
        var common = new HashSet<>(Capabilities.MASTER);
        others.values().forEach(common::retainAll);
        return common;
    }

    Future<Void> poll(HttpClient client, Place place) {
        var options = new RequestOptions()
                .setHost(place.host())
                .setPort(place.port())
                .setURI("/moorage/v1/version")
                .setTimeout(INTERVAL.toMillis());
        return client.request(options)
                .compose(request ->
                        request.send().expecting(HttpResponseExpectation.SC_OK).compose(HttpClientResponse::body))
                .map(body -> others.put(place, parse(body.toJsonObject())))
                .onFailure(error -> LOG.debug("Cannot read the capabilities of master {}.", place, error))
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }

    private static Set<String> parse(JsonObject version) {
        return Capabilities.sorted(version.getJsonArray("capabilities", new JsonArray()).stream()
                .map(String.class::cast)
                .toList());
    }
}
