package io.moorage.service;

import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.HashMap;

/** The warning about {@code revocable} in a service. Marathon's API ignores unknown fields, so it cannot be an error. */
final class RevocableWarning {
    private static final String HEADER =
            "299 - \"Field 'revocable' is ignored: services always run on regular resources.\"";

    private RevocableWarning() {}

    static Response addTo(Response response, Request request) {
        var body = request.body().toUtf8();
        if (!body.contains("\"revocable\"")
                || !(JsonText.parse(body) instanceof Parsed.Document document)
                || document.node().findValues("revocable").stream().noneMatch(value -> value.booleanValue())) {
            return response;
        }
        var headers = new HashMap<>(response.headers());
        headers.put("Warning", HEADER);
        return new Response(response.status(), headers, response.body());
    }
}
