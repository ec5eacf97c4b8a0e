package io.moorage.plugin.ec2;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** The settings that say where a pool's requests go and who signs them. */
final class Account {
    private static final String REGION = "region";
    private static final String ENDPOINT = "endpoint";
    private static final String KEY_ID = "accessKeyId";
    private static final String SECRET_KEY = "secretAccessKey";
    private static final String SESSION_TOKEN = "sessionToken";
    private static final String DEFAULT_CHAIN = "defaultCredentials";
    private static final List<String> CREDENTIALS = List.of(KEY_ID, SECRET_KEY, SESSION_TOKEN);
    static final Set<String> NAMES = Set.of(REGION, ENDPOINT, KEY_ID, SECRET_KEY, SESSION_TOKEN, DEFAULT_CHAIN);

    private static final Pattern REGION_NAME = Pattern.compile("[a-z][a-z0-9-]{0,40}[0-9]");
    private static final Pattern HEADER_WORD = Pattern.compile("\\p{Graph}*");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, String> settings;

    Account(Map<String, String> settings) {
        this.settings = settings;
    }

    List<String> problems() {
        var problems = new ArrayList<String>();
        if (!REGION_NAME.matcher(get(REGION)).matches()) {
            problems.add("Setting 'region' must name an AWS region, such as eu-west-1.");
        }
        if (!get(ENDPOINT).isEmpty() && !isHttpUrl(get(ENDPOINT))) {
            problems.add("Setting 'endpoint' must be an http or https URL.");
        }
        if (!Set.of("", "true", "false").contains(get(DEFAULT_CHAIN))) {
            problems.add("Setting 'defaultCredentials' must be true or false.");
        } else if (usesDefaultChain() && !credentials().isEmpty()) {
            problems.add("Setting 'defaultCredentials' excludes 'accessKeyId', 'secretAccessKey' and 'sessionToken'.");
        } else if (!usesDefaultChain()
                && (get(KEY_ID).isEmpty() || get(SECRET_KEY).isEmpty())) {
            problems.add(
                    "Credentials are missing. Name the secrets for 'accessKeyId' and 'secretAccessKey', or set 'defaultCredentials' to true.");
        }
        CREDENTIALS.stream()
                .filter(name -> !HEADER_WORD.matcher(get(name)).matches())
                .forEach(name -> problems.add("Setting '%s' must be printable ASCII without spaces.".formatted(name)));
        return problems;
    }

    String region() {
        return get(REGION);
    }

    /** Returns the values that no message may contain. */
    List<String> credentials() {
        return CREDENTIALS.stream()
                .map(this::get)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Creates a client. The settings must have no problems. */
    Ec2Client connect(int attempts) {
        var retries = AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(attempts)
                .build();
        var builder = Ec2Client.builder()
                .region(Region.of(get(REGION)))
                .credentialsProvider(credentialsProvider())
                // The host's environment could select AUTO, which queries the instance metadata service.
                .defaultsMode(DefaultsMode.STANDARD)
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECT_TIMEOUT)
                        .socketTimeout(READ_TIMEOUT))
                .overrideConfiguration(config -> config.retryStrategy(retries)
                        // Masters on different hosts must behave alike, whatever is in ~/.aws.
                        .defaultProfileFile(ProfileFile.aggregator().build()));
        if (!get(ENDPOINT).isEmpty()) {
            builder.endpointOverride(URI.create(get(ENDPOINT)));
        }
        return builder.build();
    }

    private AwsCredentialsProvider credentialsProvider() {
        if (usesDefaultChain()) {
            return DefaultCredentialsProvider.builder().build();
        }
        return StaticCredentialsProvider.create(
                get(SESSION_TOKEN).isEmpty()
                        ? AwsBasicCredentials.create(get(KEY_ID), get(SECRET_KEY))
                        : AwsSessionCredentials.create(get(KEY_ID), get(SECRET_KEY), get(SESSION_TOKEN)));
    }

    private boolean usesDefaultChain() {
        return get(DEFAULT_CHAIN).equals("true");
    }

    /** A secret that was read from a file often ends with a line break. */
    private String get(String name) {
        return settings.getOrDefault(name, "").strip();
    }

    private static boolean isHttpUrl(String text) {
        try {
            var uri = new URI(text);
            return uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()));
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
