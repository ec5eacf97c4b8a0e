package io.moorage.framework.http;

import io.moorage.framework.model.Refusal;
import io.moorage.workload.http.Call;
import java.util.function.BiFunction;

/** Carries a rejection from a route to its {@link HttpApi}. */
final class RouteException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** A function, because each API words unknown paths and methods in its own way. */
    private final transient BiFunction<HttpApi, Call, Refusal> refusal;

    RouteException(BiFunction<HttpApi, Call, Refusal> refusal) {
        super("The request was rejected.", null, false, false);
        this.refusal = refusal;
    }

    Refusal refusal(HttpApi api, Call call) {
        return refusal.apply(api, call);
    }
}
