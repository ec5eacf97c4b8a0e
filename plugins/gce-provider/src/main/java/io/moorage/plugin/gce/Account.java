package io.moorage.plugin.gce;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.api.client.http.javanet.NetHttpTransport;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.services.compute.Compute;
import com.google.api.services.compute.ComputeScopes;
import com.google.auth.http.HttpCredentialsAdapter;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The settings that say where a pool's requests go and who signs them. */
record Account(Map<String, String> settings) {
    private static final String PROJECT = "project";
    private static final String ZONE = "zone";
    private static final String ENDPOINT = "endpoint";
    private static final String KEY = "serviceAccountKey";
    private static final String DEFAULT_CHAIN = "defaultCredentials";
    static final Set<String> NAMES = Set.of(PROJECT, ZONE, ENDPOINT, KEY, DEFAULT_CHAIN);

    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int READ_TIMEOUT_MILLIS = 20_000;

    /** Returns messages without the values, because any setting may come from a secret. */
    List<String> problems() {
        var problems = new ArrayList<String>();
        if (!project().matches("([a-z0-9.-]{1,100}:)?[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
            problems.add("Setting 'project' must be the ID of a Google Cloud project.");
        }
        if (!zone().matches("[a-z]{1,30}-[a-z0-9]{1,20}-[a-z0-9]{1,8}")) {
            problems.add("Setting 'zone' must name a zone, such as europe-west1-b.");
        }
        if (!get(ENDPOINT).matches("(https?://[\\w.-]+(:\\d{1,5})?/?)?")) {
            problems.add("Setting 'endpoint' must be an http or https URL without a path.");
        }
        if (!Set.of("", "true", "false").contains(get(DEFAULT_CHAIN))) {
            problems.add("Setting 'defaultCredentials' must be true or false.");
        } else if (usesDefaultChain() != get(KEY).isEmpty()) {
            problems.add("Either name the secret for 'serviceAccountKey', or set 'defaultCredentials' to true.");
        } else if (!usesDefaultChain() && key().isEmpty()) {
            problems.add("Setting 'serviceAccountKey' must be the whole JSON key file of a service account.");
        }
        return problems;
    }

    String project() {
        return get(PROJECT);
    }

    String zone() {
        return get(ZONE);
    }

    /** Creates a client that repeats no request. The settings must have no problems. */
    Compute connect() throws IOException {
        var signer = new HttpCredentialsAdapter(credentials());
        var builder = new Compute.Builder(new NetHttpTransport(), GsonFactory.getDefaultInstance(), request -> {
            signer.initialize(request);
            // After a status 401, the signer would ask the key's token_uri for another token.
            request.setUnsuccessfulResponseHandler(null)
                    .setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                    .setReadTimeout(READ_TIMEOUT_MILLIS)
                    .setNumberOfRetries(0)
                    .setLoggingEnabled(false);
        });
        if (!get(ENDPOINT).isEmpty()) {
            builder.setRootUrl(get(ENDPOINT));
        }
        return builder.setApplicationName("moorage").build();
    }

    private GoogleCredentials credentials() throws IOException {
        var found = usesDefaultChain() ? GoogleCredentials.getApplicationDefault() : key().orElseThrow();
        return found.createScoped(ComputeScopes.COMPUTE);
    }

    /**
     * Accepts no other kind of credential file, because those can name programs to run. The key signs its own tokens (AIP-4111), so no
     * request goes to the file's {@code token_uri}.
     */
    private Optional<GoogleCredentials> key() {
        try {
            return Optional.of(ServiceAccountCredentials.fromStream(new ByteArrayInputStream(get(KEY).getBytes(UTF_8)))
                    .createWithUseJwtAccessWithScope(true));
        } catch (IOException | RuntimeException malformed) {
            // The parser's message may quote a part of the key.
            return Optional.empty();
        }
    }

    private boolean usesDefaultChain() {
        return get(DEFAULT_CHAIN).equals("true");
    }

    /** A secret that was read from a file often ends with a line break. */
    private String get(String name) {
        return settings.getOrDefault(name, "").strip();
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "Account[%s %s]".formatted(project(), zone());
    }
}
