package io.moorage.content.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ModelSource;
import io.moorage.content.model.ModelTransport.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ModelListingTest {
    private static final String COMMIT = "a".repeat(40);

    private static ModelSource source(String url) {
        return new ModelSource(url, COMMIT, List.of(), List.of(), Optional.of("https://server.test"), Optional.empty());
    }

    private static Response response(int status, Map<String, String> headers, String body) {
        var in = new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8));
        return new Response(status, name -> Optional.ofNullable(headers.get(name)), in, in);
    }

    private static ModelRepository repository(String url, ModelTransport transport) throws ModelException {
        return ModelRepository.of(source(url), Optional.empty(), Optional.empty(), transport);
    }

    @Test
    void shouldMatchAsTheEquivalentRegularExpressionDoes() {
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            var pattern = text(random, "ab/*?");
            var path = text(random, "ab/");
            var expression = (pattern.endsWith("/") ? pattern + "*" : pattern)
                    .replace("?", ".")
                    .replace("*", ".*");

            assertThat(FileSelection.matches(pattern, path))
                    .as("%s on %s", pattern, path)
                    .isEqualTo(path.matches(expression));
        }
    }

    @Test
    void shouldAcceptOnlyPathsThatStayInTheDirectory() {
        var random = new Random(2);
        var top = Path.of("/top");
        for (int i = 0; i < 20_000; i++) {
            var path = text(random, "a./");
            var stays =
                    !path.isEmpty() && top.resolve(path).normalize().toString().equals("/top/" + path);

            assertThat(FileSelection.isSafe(path)).as(path).isEqualTo(stays);
        }
    }

    private static String text(Random random, String alphabet) {
        return random.ints(random.nextInt(7), 0, alphabet.length())
                .mapToObj(at -> alphabet.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    @Test
    void shouldStopAtEachLimit() {
        var many = IntStream.rangeClosed(0, FileSelection.FILES_MAX)
                .mapToObj("{\"type\": \"file\", \"size\": 1, \"path\": \"f%d\"}"::formatted)
                .collect(Collectors.joining(",", "[", "]"));
        Map<String, ModelTransport> servers = Map.of(
                "more than 10000 files", (url, headers) -> response(200, Map.of(), many),
                "more than 200 pages", (url, headers) -> response(200, Map.of("Link", "</next>; rel=\"next\""), "[]"),
                "exceeds 16 MiB",
                        (url, headers) -> response(200, Map.of(), " ".repeat(ModelServer.DOCUMENT_BYTES_MAX + 1)),
                "too many redirects", (url, headers) -> response(307, Map.of("Location", "/again"), ""),
                "from HTTPS to another", (url, headers) -> response(302, Map.of("Location", "http://server.test/"), ""),
                "not a valid HTTP", (url, headers) -> response(302, Map.of("Location", "file:///etc/passwd"), ""),
                "not that of a model hub", (url, headers) -> response(200, Map.of(), "<html>"));

        servers.forEach((message, server) -> assertThatThrownBy(
                        () -> repository("hf://o/n", server).files())
                .isInstanceOf(ModelException.class)
                .hasMessageContaining(message));
    }

    @Test
    void shouldKeepTheQueryOfARedirectAndSendTheTokenOnlyToTheHub() throws IOException {
        var seen = new ArrayList<String>();
        var locations = List.of("/moved?etag=1", "https://server.test:8443/port", "https://other.test/host");
        ModelTransport server = (url, headers) -> {
            seen.add(url + " " + headers.getOrDefault("Authorization", "-"));
            return seen.size() <= locations.size()
                    ? response(308, Map.of("Location", locations.get(seen.size() - 1)), "")
                    : response(200, Map.of(), "[{\"type\": \"file\", \"size\": 1, \"path\": \"f\"}]");
        };

        ModelRepository.of(source("hf://o/n"), Optional.of("t\n"), Optional.empty(), server)
                .files();

        assertThat(seen)
                .endsWith(
                        "https://server.test/moved?etag=1 Bearer t",
                        "https://server.test:8443/port -",
                        "https://other.test/host -");
    }

    @Test
    void shouldListOnlyTheObjectsBelowAPrefixOverAllPages() throws IOException {
        var object = "<Contents><Key>%s</Key><Size>1</Size><ETag>&quot;e&quot;</ETag></Contents>";
        ModelTransport server = (url, headers) -> response(
                200,
                Map.of(),
                "<R>%s</R>"
                        .formatted(
                                url.getRawQuery().startsWith("continuation-token=a%2Bb&")
                                        ? object.formatted("m/x/b &amp; c") + object.formatted("more/d")
                                        : object.formatted("m/") + object.formatted("m/a")
                                                + "<IsTruncated>true</IsTruncated><NextContinuationToken>a+b</NextContinuationToken>"));
        var pin = repository("s3://bucket/m", server).pin("");
        var pinned = new ModelSource(
                "s3://bucket/m", pin, List.of(), List.of(), Optional.of("https://server.test"), Optional.empty());

        assertThat(ModelRepository.of(pinned, Optional.empty(), Optional.empty(), server)
                        .files())
                .extracting(ModelFile::path)
                .containsExactly("a", "x/b & c");
        assertThatThrownBy(() -> repository("s3://bucket/m", server).files()).hasMessageContaining("have changed");
        assertThatThrownBy(() -> repository(
                                "s3://bucket/m", (url, headers) -> response(200, Map.of(), "<!DOCTYPE R []><R/>"))
                        .files())
                .hasMessageContaining("not an S3 listing");
    }
}
