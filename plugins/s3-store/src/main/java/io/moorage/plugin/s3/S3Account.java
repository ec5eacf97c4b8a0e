package io.moorage.plugin.s3;

import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** The settings that specify where requests go and who signs them. */
final class S3Account {
    private static final Setting<Optional<String>> ENDPOINT = matching(
            "endpoint",
            "the http or https URL of an S3-compatible server",
            "https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:[0-9]{1,5})?(/[\\w./-]*)?");
    private static final Setting<Optional<String>> REGION =
            matching("region", "a region such as eu-west-1", "[A-Za-z0-9-]+");
    private static final Setting<Optional<String>> KEY_ID =
            matching("accessKeyId", "an access key's ID", "\\p{Graph}+");
    private static final Setting<Optional<String>> SECRET_KEY =
            matching("secretAccessKey", "an access key's secret", "\\p{Graph}+");
    private static final Setting<Optional<String>> SESSION_TOKEN =
            matching("sessionToken", "a session token", "\\p{Graph}+");

    static final List<Setting<?>> SETTINGS = List.of(ENDPOINT, REGION, KEY_ID, SECRET_KEY, SESSION_TOKEN);

    private static final Pattern AMAZON = Pattern.compile("(?i)https?://[^/]+\\.amazonaws\\.com(\\.cn)?([:/].*)?");

    private final Settings settings;

    S3Account(Settings settings) {
        this.settings = settings;
        if (!credentials().isEmpty()
                && (settings.get(KEY_ID).isEmpty() || settings.get(SECRET_KEY).isEmpty())) {
            throw new IllegalArgumentException(
                    "Set both 'accessKeyId' and 'secretAccessKey', or no credentials to use the AWS SDK's default chain.");
        }
    }

    /** Creates a client. Without a region, this may query the instance metadata service. */
    S3Client connect(SdkHttpClient http) {
        var builder = S3Client.builder()
                // The host's environment could select AUTO, which queries the instance metadata service.
                .defaultsMode(DefaultsMode.STANDARD)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .httpClient(http)
                .overrideConfiguration(config -> config.retryStrategy(Retries.transientFailures()));
        // Many compatible servers reject the optional checksums. Amazon's Object Lock needs them.
        if (settings.get(ENDPOINT).filter(url -> !AMAZON.matcher(url).matches()).isPresent()) {
            builder.requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED);
        }
        settings.get(ENDPOINT)
                .ifPresent(url -> builder.endpointOverride(URI.create(url)).forcePathStyle(true));
        settings.get(REGION).map(Region::of).ifPresent(builder::region);
        var keys = credentials();
        if (!keys.isEmpty()) {
            builder.credentialsProvider(StaticCredentialsProvider.create(
                    settings.get(SESSION_TOKEN).isEmpty()
                            ? AwsBasicCredentials.create(keys.get(0), keys.get(1))
                            : AwsSessionCredentials.create(keys.get(0), keys.get(1), keys.get(2))));
        } else {
            role().ifPresent(builder::credentialsProvider);
        }
        return builder.build();
    }

    /** Returns the provider of a configured role. If that fails, the default chain would go on to another identity. */
    private static Optional<AwsCredentialsProvider> role() {
        if (SdkSystemSetting.AWS_ACCESS_KEY_ID
                .getStringValue()
                .filter(id -> !id.isBlank())
                .isPresent()) {
            return Optional.empty();
        }
        if (SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE
                .getStringValue()
                .filter(file -> !file.isBlank())
                .isPresent()) {
            return Optional.of(WebIdentityTokenFileCredentialsProvider.create());
        }
        return ProfileFile.defaultProfileFile()
                .profile(ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow())
                .filter(profile -> profile.properties().keySet().stream()
                        .anyMatch(key -> key.equals("role_arn") || key.startsWith("sso_")))
                .map(profile -> ProfileCredentialsProvider.create());
    }

    /** Returns the key's ID, its secret and the session token, as far as they are set. */
    List<String> credentials() {
        return List.of(KEY_ID, SECRET_KEY, SESSION_TOKEN).stream()
                .flatMap(setting -> settings.get(setting).stream())
                .toList();
    }

    private static Setting<Optional<String>> matching(String key, String description, String pattern) {
        return Setting.of(key, description, text -> {
                    if (!text.strip().matches(pattern)) {
                        throw new IllegalArgumentException("expected " + description);
                    }
                    return text.strip();
                })
                .optional();
    }
}
