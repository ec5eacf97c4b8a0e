package io.moorage.agent.daemon;

import io.moorage.agent.daemon.AgentSettings.Address;
import io.moorage.agent.daemon.http.CallerGate;
import io.moorage.agent.daemon.http.CallerGate.Said;
import io.moorage.api.cluster.RelayMark;
import io.moorage.endpoints.CallerProof;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Shows to masters, one after the other, what a caller showed to this agent. */
final class AskedMasters implements CallerGate.Masters {
    private static final String PATH = "/moorage/v1/access";
    private static final int TIMEOUT_MILLIS = 5_000;

    private final KnownMasters known;
    private final HttpClient client;

    /** @param identity by which masters that speak TLS are believed */
    AskedMasters(Vertx vertx, KnownMasters masters, Optional<AgentIdentity> identity) {
        this.known = masters;
        var options = new HttpClientOptions()
                .setVerifyHost(false)
                .setConnectTimeout(TIMEOUT_MILLIS)
                .setReadIdleTimeout(TIMEOUT_MILLIS)
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        identity.ifPresent(held -> held.secure(options));
        client = vertx.createHttpClient(options);
    }

    @Override
    public Future<Said> ask(CallerProof proof) {
        return ask(known.all(), 0, proof, Optional.empty());
    }

    /** Has a container call authorized and audited, and returns the status. */
    Future<Integer> authorize(CallerProof proof, JsonObject call) {
        return ask(known.all(), 0, proof, Optional.of(call)).map(Said::status);
    }

    private Future<Said> ask(List<Address> masters, int number, CallerProof proof, Optional<JsonObject> call) {
        if (masters.isEmpty()) {
            return Future.failedFuture("No master has been found in ZooKeeper yet.");
        }
        var master = masters.get(number);
        return client.request(HttpMethod.GET, master.port(), master.host(), PATH)
                .compose(request -> send(request, proof, call))
                .recover(error -> number + 1 < masters.size()
                        ? ask(masters, number + 1, proof, call)
                        : Future.failedFuture(error));
    }

    private static Future<Said> send(HttpClientRequest request, CallerProof proof, Optional<JsonObject> call) {
        if (!proof.authorization().isEmpty()) {
            request.putHeader("authorization", proof.authorization());
        }
        if (!proof.fromOwner()) {
            request.putHeader(RelayMark.HEADER, RelayMark.HEADER_VALUE);
        }
        call.ifPresent(body -> request.setMethod(HttpMethod.POST).setURI(PATH + "/container"));
        return call.map(body -> request.send(body.toBuffer()))
                .orElseGet(request::send)
                .compose(answer -> answer.body()
                        .map(body -> new Said(
                                answer.statusCode(),
                                answer.statusCode() == 200 ? new JsonObject(body) : new JsonObject())));
    }
}
