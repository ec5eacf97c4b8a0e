package io.moorage.agent.daemon;

import io.moorage.agent.daemon.AgentSettings.Address;
import io.moorage.api.Epoch;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Long-polls one standby for the next election, because a paused or partitioned leader closes no connection. Confined to the
 * link's Vert.x context.
 */
final class LeaderWatch {
    private static final int CONNECT_MILLIS = 2_000;
    private static final long RETRY_MILLIS = 500;

    /** Masters respond within 20 seconds. */
    private static final long RESPONSE_MILLIS = 25_000;

    private final Vertx vertx;
    private final HttpClient client;
    private final Random random;
    private final Consumer<Address> onElected;
    private @Nullable HttpClientRequest pending;
    private long generation;

    private record Watch(long generation, Epoch epoch, List<Address> standbys) {}

    LeaderWatch(Vertx vertx, Optional<AgentIdentity> identity, Random random, Consumer<Address> onElected) {
        this.vertx = vertx;
        this.random = random;
        this.onElected = onElected;
        var options = new HttpClientOptions().setVerifyHost(false).setConnectTimeout(CONNECT_MILLIS);
        identity.ifPresent(known -> known.secure(options));
        client = vertx.createHttpClient(options);
    }

    /** Reports the first leader after the given epoch. Replaces the previous watch. */
    void start(Epoch epoch, List<Address> standbys) {
        stop();
        if (!standbys.isEmpty()) {
            poll(new Watch(generation, epoch, standbys), random.nextInt(standbys.size()));
        }
    }

    void stop() {
        generation++;
        if (pending != null) {
            pending.reset();
            pending = null;
        }
    }

    private void poll(Watch watch, int index) {
        if (watch.generation() != generation) {
            return;
        }
        var standby = watch.standbys().get(index);
        client.request(
                        HttpMethod.GET,
                        standby.port(),
                        standby.host(),
                        MasterLink.PATH + "/leader?after=" + watch.epoch().term())
                .compose(request -> {
                    if (watch.generation() == generation) {
                        pending = request;
                    }
                    return request.exceptionHandler(reportedBelow -> {})
                            .idleTimeout(RESPONSE_MILLIS)
                            .send()
                            .expecting(HttpResponseExpectation.SC_SUCCESS)
                            .compose(HttpClientResponse::body);
                })
                .map(body -> body.length() == 0
                        ? Optional.<Address>empty()
                        : Optional.of(leader(body.toJsonObject(), watch.epoch())))
                .onComplete(result -> {
                    if (watch.generation() != generation) {
                        return;
                    }
                    pending = null;
                    if (result.succeeded()) {
                        result.result().ifPresentOrElse(onElected, () -> poll(watch, index));
                    } else {
                        vertx.setTimer(
                                RETRY_MILLIS,
                                timer -> poll(
                                        watch, (index + 1) % watch.standbys().size()));
                    }
                });
    }

    private static Address leader(JsonObject response, Epoch epoch) {
        if (!epoch.clusterId().value().equals(response.getString("clusterId"))) {
            throw new IllegalArgumentException("The master belongs to another cluster.");
        }
        return Address.parse(response.getString("leader"));
    }
}
