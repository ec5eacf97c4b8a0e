package io.moorage.framework.http;

import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.http.Call;
import java.util.function.Supplier;

/** Checks and exceptions with which the routes of an {@link HttpApi} reject a request before changing any state. */
public final class Routes {
    private Routes() {}

    /** Returns the value, or rejects the request. */
    public static <T> T require(Result<T> result) {
        return result.orElseThrow(Routes::reject);
    }

    public static void requireMethod(Call call, String method) {
        if (!call.method().equals(method)) {
            throw wrongMethod(method);
        }
    }

    /** Returns the exception for status 405; {@code allowed} is a phrase such as "GET or POST". */
    public static RuntimeException wrongMethod(String allowed) {
        return new RouteException((api, call) -> Refusal.of(Kind.WRONG_METHOD, api.wrongMethodMessage(call, allowed)));
    }

    public static RuntimeException unknownEndpoint() {
        return new RouteException((api, call) -> Refusal.of(Kind.NOT_FOUND, api.unknownEndpointMessage(call)));
    }

    public static RuntimeException reject(Kind kind, String message) {
        return reject(Refusal.of(kind, message));
    }

    public static RuntimeException reject(Refusal refusal) {
        return new RouteException(refusal);
    }

    /** Runs a check that routes share with a workload kind, and rejects the request to that kind if it fails. */
    public static <T> T inKind(Supplier<T> check) {
        try {
            return check.get();
        } catch (RouteException rejected) {
            return new Result.Refused<T>(rejected.fixed().orElseThrow(() -> rejected)).orReject();
        }
    }
}
