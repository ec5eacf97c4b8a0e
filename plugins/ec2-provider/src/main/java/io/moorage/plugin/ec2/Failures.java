package io.moorage.plugin.ec2;

import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.ProviderException.Kind;
import java.util.List;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Translates the SDK's exceptions into those of a provider. */
final class Failures {
    static final int DETAIL_LENGTH_MAX = 500;

    /** Includes the account's quotas, and types that a zone does not offer: another type may still work. */
    private static final Set<String> NO_CAPACITY = Set.of(
            "InsufficientInstanceCapacity",
            "InsufficientCapacity",
            "InsufficientCapacityOnHost",
            "InsufficientHostCapacity",
            "InsufficientReservedInstanceCapacity",
            "InsufficientVolumeCapacity",
            "InsufficientAddressCapacity",
            "InsufficientFreeAddressesInSubnet",
            "UnfulfillableCapacity",
            "ReservationCapacityExceeded",
            "SpotMaxPriceTooLow",
            "MaxSpotInstanceCountExceeded",
            "InstanceLimitExceeded",
            "VcpuLimitExceeded",
            "VolumeLimitExceeded",
            "MaxIOPSLimitExceeded",
            "NetworkInterfaceLimitExceeded",
            "Unsupported");

    /** Client errors after which the instance may exist. The first two mean that EC2 knows it but does not show it everywhere yet. */
    private static final Set<String> UNKNOWN =
            Set.of("IdempotentParameterMismatch", "InvalidInstanceID.NotFound", "RequestTimeout");

    private Failures() {}

    static void rejectIfAny(String action, List<String> problems) throws ProviderException {
        if (!problems.isEmpty()) {
            throw new ProviderException(Kind.REJECTED, "Cannot %s: %s".formatted(action, String.join(" ", problems)));
        }
    }

    /** Omits the cause, because EC2's errors about signatures quote the request's headers. */
    static ProviderException of(String action, SdkException failure, List<String> credentials) {
        var kind = Kind.UNKNOWN;
        var detail = String.valueOf(failure.getMessage());
        if (failure instanceof AwsServiceException response) {
            kind = kind(response);
            if (!code(response).isEmpty()) {
                detail = code(response) + ": " + response.awsErrorDetails().errorMessage();
            }
        }
        for (var credential : credentials) {
            detail = detail.replace(credential, "[hidden]");
        }
        detail = detail.substring(0, Math.min(detail.length(), DETAIL_LENGTH_MAX))
                .replaceAll("\\p{Cc}+", " ");
        return new ProviderException(kind, "Cannot %s: %s".formatted(action, detail));
    }

    static String code(AwsServiceException response) {
        var details = response.awsErrorDetails();
        return details == null || details.errorCode() == null
                ? ""
                : details.errorCode().replaceFirst("^(Client|Server)\\.", "");
    }

    /** The code comes first, because EC2 reports missing capacity and throttling with a status of 500 or more. */
    private static Kind kind(AwsServiceException response) {
        var code = code(response);
        if (NO_CAPACITY.contains(code)) {
            return Kind.NO_CAPACITY;
        }
        if (response.isThrottlingException() || code.equals("RequestResourceCountExceeded")) {
            return Kind.THROTTLED;
        }
        boolean clientError = response.statusCode() / 100 == 4 && response.statusCode() != 408;
        return clientError && !UNKNOWN.contains(code) ? Kind.REJECTED : Kind.UNKNOWN;
    }
}
