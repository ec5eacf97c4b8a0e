package io.moorage.plugin.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import io.moorage.api.settings.Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;

/** What the store sends, seen by an HTTP client that opens no connection. */
class S3RequestsTest {
    private static final Map<String, String> KEYS = Map.of("accessKeyId", "key-id", "secretAccessKey", "secret");

    /** The first responses: a status, "reset", "short" or "timeout". Later ones succeed. */
    private final Queue<String> faults = new ArrayDeque<>();

    private final List<String> sent = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"500", "503", "reset", "short"})
    void shouldRepeatAReadAfterATransientFailure(String fault) throws IOException {
        faults.add(fault);

        assertThat(open(KEYS).read("log", 0, 10)).asString(UTF_8).isEqualTo("<a/>");
        assertThat(sent).hasSize(2);
    }

    @Test
    void shouldRepeatListsAndDeletions() throws IOException {
        var store = open(KEYS);

        faults.add("503");
        assertThat(store.list("a")).isEmpty();
        faults.add("503");
        store.delete("log");

        assertThat(sent).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"timeout, 1", "403, 1", "503, " + Retries.ATTEMPTS_MAX})
    void shouldGiveUpOnALastingFailure(String fault, int attempts) {
        faults.addAll(List.of(fault, fault, fault, fault, fault));

        assertThatIOException().isThrownBy(() -> open(KEYS).read("log", 0, 10));
        assertThat(sent).hasSize(attempts);
    }

    @Test
    void shouldNotRepeatAnUploadWhoseContentIsConsumed() {
        faults.add("503");

        assertThatIOException().isThrownBy(() -> put(open(KEYS))).withMessageContaining("503");
        assertThat(sent).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({", true", "https://s3-fips.us-east-1.amazonaws.com, true", "https://store.invalid, false"})
    void shouldSendAChecksumOnlyToAmazon(String endpoint, boolean checksum) throws IOException {
        var settings = new HashMap<>(KEYS);
        if (endpoint != null) {
            settings.put("endpoint", endpoint);
        }

        put(open(settings));

        assertThat(sent).singleElement().asString().contains("123456789");
        assertThat(sent.getFirst().contains("x-amz-checksum-crc32:y/Q5Jg==")).isEqualTo(checksum);
    }

    @ParameterizedTest
    @CsvSource({"AssumeRoleWithWebIdentity, 200", "AssumeRoleWithWebIdentity, 403", "AssumeRole, 200", "AssumeRole, 403"
    })
    void shouldUseAConfiguredRoleOrFail(String action, int status, @TempDir Path home) throws IOException {
        var sts = startSts(action, status);
        var role = "arn:aws:iam::123456789012:role/archive";
        var keys = "aws_access_key_id=other\naws_secret_access_key=other\n";
        var properties = new HashMap<>(Map.of(
                "aws.endpointUrlSts",
                "http://127.0.0.1:" + sts.getAddress().getPort(),
                "aws.region",
                "us-east-1",
                "aws.profile",
                "default",
                "aws.configFile",
                home.resolve("config").toString(),
                "aws.sharedCredentialsFile",
                home.resolve("none").toString()));
        if (action.equals("AssumeRole")) {
            Files.writeString(
                    home.resolve("config"),
                    "[default]\nrole_arn=%s\nsource_profile=base\n[profile base]\n%s".formatted(role, keys));
        } else {
            Files.writeString(home.resolve("config"), "[default]\n" + keys);
            properties.put("aws.roleArn", role);
            properties.put(
                    "aws.webIdentityTokenFile",
                    Files.writeString(home.resolve("token"), "token").toString());
        }
        properties.forEach(System::setProperty);
        try {
            if (status == 200) {
                put(open(Map.of()));
                assertThat(sent).singleElement().asString().contains("Credential=assumed/");
            } else {
                assertThatIOException().isThrownBy(() -> put(open(Map.of()))).withMessageContaining("Service: Sts");
                assertThat(sent).isEmpty();
            }
        } finally {
            properties.keySet().forEach(System::clearProperty);
            sts.stop(0);
        }
    }

    private static HttpServer startSts(String action, int status) throws IOException {
        var sts = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var body = """
                <%1$sResponse><%1$sResult><Credentials><AccessKeyId>assumed</AccessKeyId>
                <SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
                </Credentials></%1$sResult></%1$sResponse>""".formatted(action).getBytes(UTF_8);
        sts.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        sts.start();
        return sts;
    }

    private static void put(S3Store store) throws IOException {
        store.put("log", new ByteArrayInputStream("123456789".getBytes(UTF_8)), 9);
    }

    private S3Store open(Map<String, String> settings) {
        var all = new HashMap<>(settings);
        all.put("region", "us-east-1");
        var store = Settings.configured(new S3Store(Duration.ofMinutes(1), FakeHttp::new), all);
        store.open("bucket");
        return store;
    }

    private final class FakeHttp implements SdkHttpClient {
        @Override
        public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
            return new ExecutableHttpRequest() {
                @Override
                public HttpExecuteResponse call() throws IOException {
                    var content = request.contentStreamProvider();
                    var body = content.isPresent() ? content.get().newStream().readAllBytes() : new byte[0];
                    sent.add(request.httpRequest().headers() + new String(body, UTF_8));
                    return respond(faults.isEmpty() ? "200" : faults.remove());
                }

                @Override
                public void abort() {}
            };
        }

        private static HttpExecuteResponse respond(String fault) throws IOException {
            int status = switch (fault) {
                case "timeout" -> throw new SocketTimeoutException("Read timed out");
                case "reset" -> throw new IOException("Connection reset");
                case "short" -> 200;
                default -> Integer.parseInt(fault);
            };
            return HttpExecuteResponse.builder()
                    .response(SdkHttpResponse.builder()
                            .statusCode(status)
                            .putHeader("Content-Length", fault.equals("short") ? "9" : "4")
                            .build())
                    .responseBody(AbortableInputStream.create(new ByteArrayInputStream("<a/>".getBytes(UTF_8))))
                    .build();
        }

        @Override
        public void close() {}
    }
}
