package io.moorage.plugin.gce;

import com.google.api.client.googleapis.json.GoogleJsonResponseException;
import com.google.api.services.compute.model.Operation;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.ProviderException.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates failed requests and operations. A request names its cause in camel case, and an operation in upper case. */
final class Failures {
    static final int DETAIL_LENGTH_MAX = 700;

    /** Includes the project's quotas: another type or pool may still work. */
    private static final Set<String> NO_CAPACITY = Set.of(
            "ZONE_RESOURCE_POOL_EXHAUSTED",
            "ZONE_RESOURCE_POOL_EXHAUSTED_WITH_DETAILS",
            "RESOURCE_POOL_EXHAUSTED",
            "IP_SPACE_EXHAUSTED",
            "IP_SPACE_EXHAUSTED_WITH_DETAILS",
            "QUOTA_EXCEEDED",
            "quotaExceeded");

    /** Rate limits have the status 403, like missing permissions. An instance is not ready while it is created or deleted. */
    private static final Set<String> THROTTLED = Set.of(
            "rateLimitExceeded",
            "userRateLimitExceeded",
            "RATE_LIMIT_EXCEEDED",
            "RESOURCE_OPERATION_RATE_EXCEEDED",
            "resourceNotReady",
            "RESOURCE_NOT_READY");

    private Failures() {}

    static void rejectIfAny(String action, List<String> problems) throws ProviderException {
        if (!problems.isEmpty()) {
            throw failure(Kind.REJECTED, action, String.join(" ", problems));
        }
    }

    static boolean hasStatus(IOException failure, int status) {
        return failure instanceof GoogleJsonResponseException response && response.getStatusCode() == status;
    }

    static ProviderException of(String action, IOException failure) {
        if (!(failure instanceof GoogleJsonResponseException response)) {
            return failure(Kind.UNKNOWN, action, detail(failure));
        }
        var reasons = response.getDetails() == null || response.getDetails().getErrors() == null
                ? List.<String>of()
                : response.getDetails().getErrors().stream()
                        .map(error -> String.valueOf(error.getReason()))
                        .toList();
        return failure(kind(response.getStatusCode(), reasons), action, detail(failure));
    }

    /** Reports a request that failed after an earlier one has had its effect. */
    static ProviderException unknown(String action, IOException failure) {
        return failure(Kind.UNKNOWN, action, detail(failure));
    }

    /** Throws if the operation has failed. */
    static void check(String action, Operation operation) throws ProviderException {
        if (operation.getError() != null) {
            var errors =
                    Objects.requireNonNullElse(operation.getError().getErrors(), List.<Operation.Error.Errors>of());
            throw failure(
                    kind(
                            Objects.requireNonNullElse(operation.getHttpErrorStatusCode(), 500),
                            errors.stream()
                                    .map(error -> String.valueOf(error.getCode()))
                                    .toList()),
                    action,
                    errors.stream()
                            .map(error -> error.getCode() + ": " + error.getMessage())
                            .collect(Collectors.joining(" ")));
        }
    }

    private static Kind kind(int status, List<String> reasons) {
        if (reasons.stream().anyMatch(NO_CAPACITY::contains)) {
            return Kind.NO_CAPACITY;
        }
        if (status == 429 || reasons.stream().anyMatch(THROTTLED::contains)) {
            return Kind.THROTTLED;
        }
        // After a timeout or a conflict, the instance may exist.
        return status / 100 == 4 && status != 408 && status != 409 ? Kind.REJECTED : Kind.UNKNOWN;
    }

    /** Google's message names the permission that is missing. */
    private static String detail(IOException failure) {
        if (failure instanceof GoogleJsonResponseException response) {
            return "status %d%s"
                    .formatted(
                            response.getStatusCode(),
                            response.getDetails() == null
                                    ? "."
                                    : ": " + response.getDetails().getMessage());
        }
        return failure.toString();
    }

    private static ProviderException failure(Kind kind, String action, String detail) {
        var line = detail.substring(0, Math.min(detail.length(), DETAIL_LENGTH_MAX))
                .replaceAll("\\p{Cc}+", " ");
        return new ProviderException(kind, "Cannot %s: %s".formatted(action, line));
    }
}
