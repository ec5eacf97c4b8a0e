package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.protocol.StandbyMode;
import io.moorage.protocol.api.StatusApi;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.KnownAuthorities;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the served OpenAPI document with the router of a master that has a cluster secret, and so all routes. */
class OpenApiRoutesTest {
    private static final String ROOT = "/moorage/v1";

    /** Plugins serve these paths without the router. {@code OpenApiResponsesTest} checks them. */
    private static final Pattern PLUGIN_PATH = Pattern.compile("/(batch|engines/|pools/|workloads/|explain/work/).*");

    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

    @TempDir
    private static Path data;

    private static Master master;
    private static HttpClient client;
    private static JsonNode document;

    private record Operation(String method, String path, JsonNode item, JsonNode definition) {
        String signature() {
            return method + " " + PARAMETER.matcher(path).replaceAll("*");
        }
    }

    @BeforeAll
    static void start() throws Exception {
        var secretFile = data.resolve("cluster.secret");
        var authority = Authority.of(ClusterSecret.create(secretFile));
        master = Master.start(RunningMaster.config(data.resolve("master"), Map.of())
                .asking(IdentityConfig.asking(Credentials.NONE, Acls.NONE).with(secretFile)));
        master.ready().get(30, TimeUnit.SECONDS);
        var trusted = Set.of(Certificates.fingerprint(authority.certificate()));
        client = HttpClient.newBuilder()
                .sslContext(new KnownAuthorities(trusted, InstantSource.system()).context())
                .build();
        document = new ObjectMapper().readTree(send("GET", "/openapi.json").body());
    }

    @AfterAll
    static void stop() {
        client.shutdownNow();
        master.close();
    }

    @Test
    void shouldServeTheDocumentOfThisMasterWithoutAToken() throws Exception {
        // when
        var response = send("GET", "/openapi.json");

        // then
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("content-type")).contains("application/json");
        assertThat(new ObjectMapper().readTree(response.body())).isEqualTo(document);
        assertThat(document.at("/info/version"))
                .isEqualTo(new ObjectMapper()
                        .readTree(send("GET", "/version").body())
                        .get("version"));
        assertThat(StatusApi.GET_OPEN_API.standby()).isEqualTo(StandbyMode.LOCAL);
    }

    @Test
    void shouldDocumentExactlyTheRoutesOfTheRouter() {
        // given
        var mounted = master.operations().stream()
                .filter(operation -> operation.path().startsWith(ROOT))
                .map(operation -> operation.method() + " "
                        + operation.path().substring(ROOT.length()).replaceAll("\\{[^}]+}", "*"))
                .toList();

        // when
        var documented = operations().stream()
                .filter(operation -> !PLUGIN_PATH.matcher(operation.path()).matches())
                .map(Operation::signature);

        // then
        assertThat(documented).containsExactlyInAnyOrderElementsOf(mounted);
    }

    @Test
    void shouldDeclareSecurityExactlyWhereATokenIsRequired() throws Exception {
        for (var operation : operations()) {
            // when
            var response =
                    send(operation.method(), PARAMETER.matcher(operation.path()).replaceAll("x"));

            // then
            var security = operation.definition().path("security");
            assertThat(response.statusCode() == 401)
                    .as("%s requires a token", operation.signature())
                    .isEqualTo(security.isMissingNode() || !security.isEmpty());
        }
    }

    @Test
    void shouldResolveEveryReference() {
        assertThat(document.findValuesAsText("$ref"))
                .isNotEmpty()
                .allMatch(reference -> document.at(reference.substring(1)).isObject());
    }

    @Test
    void shouldGiveEveryOperationAUniqueIdAndItsPathParameters() {
        assertThat(operations())
                .extracting(
                        operation -> operation.definition().path("operationId").asText())
                .doesNotContain("")
                .doesNotHaveDuplicates();
        for (var operation : operations()) {
            var declared = Stream.of(operation.item(), operation.definition())
                    .flatMap(owner -> owner.path("parameters").valueStream())
                    .filter(parameter -> parameter.path("in").asText().equals("path"))
                    .map(parameter -> parameter.path("name").asText());
            assertThat(declared)
                    .as(operation.signature())
                    .containsExactlyElementsOf(PARAMETER
                            .matcher(operation.path())
                            .results()
                            .map(match -> match.group(1))
                            .toList());
        }
    }

    private static List<Operation> operations() {
        var operations = new ArrayList<Operation>();
        document.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((key, definition) -> {
                    if (!key.equals("parameters")) {
                        operations.add(new Operation(key.toUpperCase(Locale.ROOT), path, item, definition));
                    }
                }));
        return operations;
    }

    private static HttpResponse<String> send(String method, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + master.port() + ROOT + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
