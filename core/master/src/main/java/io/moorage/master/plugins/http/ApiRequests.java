package io.moorage.master.plugins.http;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Delegations;
import io.moorage.master.peers.MasterClientOptions;
import io.moorage.master.server.MasterContext;
import io.moorage.workload.http.Answer;
import io.netty.handler.codec.http.QueryStringEncoder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** Sends a plugin's request to this master's own port, so that it is authorized, audited and served like its user's. */
public final class ApiRequests {
    private static final long IDLE_MILLIS_MAX = 60_000;

    private final Delegations delegations;
    private final HttpClient client;
    private final String host;
    private final int port;

    public ApiRequests(MasterContext master, String host, int port) {
        this.host = host;
        this.port = port;
        delegations = master.gate().delegations();
        client = MasterClientOptions.client(
                master.vertx(), master.peers().clientOptions(), new PoolOptions().setHttp1MaxSize(16));
    }

    /** Sends the request of a trusted plugin. Of its headers, only the content type is kept. */
    public CompletableFuture<Response> send(Request request) {
        return delegations
                .actAs(
                        Caller.of(request.caller()),
                        authorization -> client.request(options(request, authorization))
                                .compose(open -> open.send(
                                                Buffer.buffer(request.body().toBytes()))
                                        .compose(ApiRequests::read)))
                .toCompletionStage()
                .toCompletableFuture();
    }

    private RequestOptions options(Request request, String authorization) {
        var path = URLEncoder.encode(request.path(), StandardCharsets.UTF_8);
        var uri = new QueryStringEncoder(path.replace("%2F", "/").replace("+", "%20"));
        request.query().forEach((name, values) -> values.forEach(value -> uri.addParam(name, value)));
        return new RequestOptions()
                .setHost(host)
                .setPort(port)
                .setMethod(HttpMethod.valueOf(request.method()))
                .setURI(uri.toString())
                .setTimeout(IDLE_MILLIS_MAX)
                .putHeader(HttpHeaders.AUTHORIZATION, authorization)
                .putHeader(
                        HttpHeaders.CONTENT_TYPE, request.headers().getOrDefault("content-type", "application/json"));
    }

    private static Future<Response> read(HttpClientResponse response) {
        var result = Promise.<Response>promise();
        var body = Buffer.buffer();
        var headers = new HashMap<String, String>();
        response.headers().forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        response.exceptionHandler(result::tryFail)
                .endHandler(end ->
                        result.tryComplete(new Response(response.statusCode(), headers, Blob.of(body.getBytes()))))
                .handler(chunk -> {
                    if (body.length() + chunk.length() <= IoCall.BODY_BYTES_MAX) {
                        body.appendBuffer(chunk);
                    } else if (result.tryComplete(Answer.message(
                            413, "The response has more than %d bytes.".formatted(IoCall.BODY_BYTES_MAX)))) {
                        response.request().reset();
                    }
                });
        return result.future();
    }
}
