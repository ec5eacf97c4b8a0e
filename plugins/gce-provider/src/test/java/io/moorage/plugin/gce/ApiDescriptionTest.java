package io.moorage.plugin.gce;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.plugin.gce.FakeGce.Exchange;
import io.moorage.plugin.gce.FakeGce.Request;
import io.moorage.plugin.gce.FakeGce.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeats the provider's tests, and checks both sides of each exchange against the API description in Google's Python client. */
@Tag("full")
@Tag("scenarios")
@Tag("python")
class ApiDescriptionTest extends GceProviderTest {
    private static final String VERSION = "2.204.1";
    private static final Path DOWNLOADS = Path.of("../../.build/google-api");
    private static JsonNode document;

    ApiDescriptionTest() throws IOException {}

    @BeforeAll
    static void download() throws Exception {
        var wheel = DOWNLOADS.resolve("google_api_python_client-%s-py3-none-any.whl".formatted(VERSION));
        if (!Files.exists(wheel)) {
            run("python3", "-m", "venv", DOWNLOADS.toString());
            run(
                    DOWNLOADS + "/bin/pip",
                    "download",
                    "--no-deps",
                    "--dest",
                    DOWNLOADS.toString(),
                    "google-api-python-client==" + VERSION);
        }
        try (var zip = new ZipFile(wheel.toFile())) {
            document = FakeGce.JSON.readTree(
                    zip.getInputStream(zip.getEntry("googleapiclient/discovery_cache/documents/compute.v1.json")));
        }
    }

    @AfterEach
    void checkExchanges() {
        assertThat(cloud.exchanges.stream()
                        .distinct()
                        .flatMap(exchange -> ApiDescription.problems(document, exchange).stream()))
                .isEmpty();
    }

    @Test
    void shouldNoticeWhatTheDescriptionForbids() throws IOException {
        var body = FakeGce.JSON.readTree("""
                {"status": "RUNNING", "spot": true, "scheduling": {"provisioningModel": "CHEAP"}}""");
        var request = new Request(
                "POST", "/compute/v1/projects/p/zones/Z/instances", Map.of("token", "", "fields", "state"), body);

        assertThat(ApiDescription.problems(document, new Exchange(request, new Response(200, body))))
                .contains(
                        "zone does not match its pattern",
                        "token is no query parameter",
                        "fields selects the unknown state",
                        "request lacks name",
                        "request.status is read-only",
                        "request.spot is not described",
                        "request.scheduling.provisioningModel is not in its enum",
                        "response.scheduling is not described");
    }

    private static void run(String... command) throws Exception {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
    }
}
