package io.moorage.endpoints;

import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;

/**
 * What identifies a caller of the agent's port to a master.
 *
 * @param authorization the header; empty if there was none
 * @param fromOwner whether the request is the {@link LocalOwner}'s
 */
public record CallerProof(String authorization, boolean fromOwner) {
    public static CallerProof of(HttpServerRequest request) {
        return new CallerProof(
                Objects.requireNonNullElse(request.getHeader("authorization"), ""), LocalOwner.sent(request));
    }

    @Override
    public String toString() {
        return "CallerProof";
    }
}
