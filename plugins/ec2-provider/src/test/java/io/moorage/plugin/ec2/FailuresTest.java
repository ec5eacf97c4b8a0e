package io.moorage.plugin.ec2;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.ProviderException.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;

class FailuresTest {
    @ParameterizedTest
    @CsvSource({
        "500, InsufficientInstanceCapacity, NO_CAPACITY",
        "500, Server.InsufficientInstanceCapacity, NO_CAPACITY",
        "400, VcpuLimitExceeded, NO_CAPACITY",
        "400, MaxSpotInstanceCountExceeded, NO_CAPACITY",
        "400, Unsupported, NO_CAPACITY",
        "503, RequestLimitExceeded, THROTTLED",
        "400, RequestResourceCountExceeded, THROTTLED",
        "429, , THROTTLED",
        "401, AuthFailure, REJECTED",
        "403, UnauthorizedOperation, REJECTED",
        "400, InvalidLaunchTemplateName.NotFoundException, REJECTED",
        "400, IdempotentParameterMismatch, UNKNOWN",
        "400, InvalidInstanceID.NotFound, UNKNOWN",
        "408, , UNKNOWN",
        "500, InternalError, UNKNOWN",
        "503, Unavailable, UNKNOWN",
        "502, , UNKNOWN"
    })
    void shouldClassifyResponses(int status, String code, Kind kind) {
        assertThat(Failures.of("act", response(status, code, "text"), List.of()).kind())
                .isEqualTo(kind);
    }

    @Test
    void shouldNotKnowTheOutcomeOfATimeout() {
        assertThat(Failures.of("act", ApiCallTimeoutException.create(1), List.of())
                        .kind())
                .isEqualTo(Kind.UNKNOWN);
    }

    @Test
    void shouldHideCredentialsAndShortenTheMessage() {
        var response = response(403, "SignatureDoesNotMatch", "token:s3cret\nhost" + "x".repeat(9000));

        assertThat(Failures.of("act", response, List.of("s3cret")))
                .hasNoCause()
                .message()
                .startsWith("Cannot act: SignatureDoesNotMatch: token:[hidden] host")
                .hasSize("Cannot act: ".length() + Failures.DETAIL_LENGTH_MAX);
    }

    private static SdkException response(int status, String code, String message) {
        return Ec2Exception.builder()
                .statusCode(status)
                .awsErrorDetails(AwsErrorDetails.builder()
                        .errorCode(code)
                        .errorMessage(message)
                        .build())
                .build();
    }
}
