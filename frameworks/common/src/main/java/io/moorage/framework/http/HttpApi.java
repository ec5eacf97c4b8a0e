package io.moorage.framework.http;

import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Refusal;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;

/**
 * A framework's own HTTP API. Its routes end a request early with the methods of {@link Routes}, and this class writes
 * the error response. The response to a change is in the same batch as its records, so it is sent after the commit.
 */
public abstract class HttpApi {
    public final Response handle(Turn turn, Request request) {
        var call = Call.of(request);
        try {
            return route(turn, call);
        } catch (RouteException rejected) {
            return errorResponse(rejected.refusal(this, call));
        }
    }

    /** Passes a request to its route. */
    protected abstract Response route(Turn turn, Call call);

    protected abstract String unknownEndpointMessage(Call call);

    protected abstract String wrongMethodMessage(Call call, String allowed);

    /** Returns the response to a rejected request, by default in the format of the native API. */
    protected Response errorResponse(Refusal refusal) {
        return Answer.json(refusal.kind().status(), refusal.toJson());
    }
}
