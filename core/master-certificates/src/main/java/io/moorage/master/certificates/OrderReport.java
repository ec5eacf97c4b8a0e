package io.moorage.master.certificates;

import io.moorage.protocol.api.AcmeApi;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Describes an automatic certificate for the API, {@code moor describe} and the list of problems. */
record OrderReport(String host, Optional<String> service, boolean hasIngress, Instant pausedUntil, Instant now) {
    /** The obstacle is a cause outside the ACME service that prevents orders. */
    AcmeApi.AcmeCertificate of(OrderState state, Optional<String> obstacle) {
        var expiry = state.held().map(held -> held.chain().notAfter());
        var next = service.map(url -> Collections.max(List.of(state.nextOrderAt(url, now), pausedUntil)));
        var blocked = service.isEmpty()
                ? Optional.of("The cluster cannot renew it without the setting 'acme-directory'")
                : obstacle;
        var sentences = new ArrayList<String>();
        sentences.add(expiry.map(at -> "The automatic certificate of '%s' %s at %s"
                        .formatted(host, at.isAfter(now) ? "expires" : "expired", at))
                .orElse("'%s' has no automatic certificate yet".formatted(host)));
        if (state.failures() > 0) {
            sentences.add("The last order failed: " + state.error());
        }
        boolean first = state.held().isEmpty() && state.failures() == 0 && !now.isBefore(pausedUntil);
        var later = next.filter(at -> !first && now.isBefore(at)).map(at -> at.truncatedTo(ChronoUnit.SECONDS));
        sentences.add(blocked.or(() -> later.map(at -> "The next order is at " + at))
                .orElse(
                        hasIngress
                                ? "An order is in progress"
                                : "The order waits for 'moor proxy' or 'moor ingress' to run"));
        return new AcmeApi.AcmeCertificate(
                host,
                name(state, blocked.isPresent()),
                String.join(". ", sentences) + ".",
                state.failures(),
                expiry,
                later);
    }

    private String name(OrderState state, boolean blocked) {
        if (state.held().filter(held -> held.expiring(now)).isPresent()) {
            return "expiring";
        }
        if (blocked || state.failing()) {
            return "failing";
        }
        return state.held().isPresent() ? "valid" : "pending";
    }
}
