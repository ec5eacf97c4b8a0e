package io.moorage.framework.http;

import io.moorage.framework.model.Refusal;
import io.moorage.workload.http.Call;
import java.util.Optional;
import java.util.function.BiFunction;

/** Carries a rejection from a route to its {@link HttpApi}. */
final class RouteException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** A function, because each API words unknown paths and methods in its own way. */
    private final transient BiFunction<HttpApi, Call, Refusal> refusal;

    private final transient Optional<Refusal> fixed;

    RouteException(BiFunction<HttpApi, Call, Refusal> refusal) {
        this(refusal, Optional.empty());
    }

    RouteException(Refusal refusal) {
        this((api, call) -> refusal, Optional.of(refusal));
    }

    private RouteException(BiFunction<HttpApi, Call, Refusal> refusal, Optional<Refusal> fixed) {
        super("The request was rejected.", null, false, false);
        this.refusal = refusal;
        this.fixed = fixed;
    }

    /** Returns the rejection, unless it depends on the API. */
    Optional<Refusal> fixed() {
        return fixed;
    }

    Refusal refusal(HttpApi api, Call call) {
        return refusal.apply(api, call);
    }
}
