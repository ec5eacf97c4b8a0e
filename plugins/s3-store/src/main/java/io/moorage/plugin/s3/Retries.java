package io.moorage.plugin.s3;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkPlugin;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;

/** Decides which failed requests the SDK repeats. S3 returns some 500 and 503 responses in normal use. */
final class Retries {
    static final int ATTEMPTS_MAX = 4;

    /** For an upload, whose content can be read only once. The master repeats it. */
    static final SdkPlugin NONE =
            client -> client.overrideConfiguration(config -> config.retryStrategy(AwsRetryStrategy.doNotRetry()));

    private static final Set<Integer> TRANSIENT_STATUSES = Set.of(429, 500, 502, 503, 504);

    private Retries() {}

    /** Unlike the SDK's default, does not repeat a timeout, because a call to a silent store must fail within a minute. */
    static RetryStrategy transientFailures() {
        return DefaultRetryStrategy.standardStrategyBuilder()
                .useClientDefaults(false)
                .maxAttempts(ATTEMPTS_MAX)
                .retryOnException(Retries::isTransient)
                .build();
    }

    private static boolean isTransient(Throwable failure) {
        if (failure instanceof SdkServiceException response) {
            return TRANSIENT_STATUSES.contains(response.statusCode());
        }
        return isCausedBy(failure, IOException.class) && !isCausedBy(failure, InterruptedIOException.class);
    }

    private static boolean isCausedBy(@Nullable Throwable failure, Class<?> type) {
        return failure != null && (type.isInstance(failure) || isCausedBy(failure.getCause(), type));
    }
}
