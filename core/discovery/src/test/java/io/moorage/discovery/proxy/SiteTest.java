package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.Service;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteTest {
    private final Site site = site("", "/api", "/api/v2");

    @ParameterizedTest
    @CsvSource(textBlock = """
            /,                   root /
            /apis,               root /apis
            /API,                root /API
            /?/api,              root /?/api
            /api,                /api /api
            /api/v1/a%2Fb;c//d,  /api /api/v1/a%2Fb;c//d
            /%61pi/x?../..,      /api /%61pi/x?../..
            /api/v2,             /api/v2 /
            /api/v2?a/b,         /api/v2 /?a/b
            /api/%762/a%20b/,    /api/v2 /a%20b/
            /api/.well-known,    /api /api/.well-known
            /api/../admin,       400
            /api/%2e%2E/admin,   400
            /api/..%2fadmin,     400
            /api/..;x/admin,     400
            /api/..\\admin,      400
            /./api,              400
            //api,               400
            /api%2Fv2,           400
            /api;x/v2,           400
            /api/%zz,            400
            /api/%00,            400
            /api/%2,             400
            """)
    void shouldChooseTheLongestPrefixOfWholeSegments(String uri, String expected) {
        assertThat(result(site, uri)).isEqualTo(expected);
    }

    @Test
    void shouldLeavePathsAloneOnAHostWithoutPathRoutes() {
        assertThat(result(site(""), "//a/../%zz")).isEqualTo("root //a/../%zz");
        assertThat(result(site("/api"), "/other")).isEqualTo("404");
    }

    /** Whatever is forwarded is still inside its route after a server has decoded and normalized it. */
    @Test
    void shouldAgreeWithANormalizingServer() {
        var pieces = List.of("/", "/", "/api", "/v2", "api", ".", "..", "%2e", "%2f", "%5c", "\\", "x", "%61pi");
        var random = new Random(1);
        int forwarded = 0;
        for (int i = 0; i < 20_000; i++) {
            var uri = IntStream.rangeClosed(0, random.nextInt(6))
                    .mapToObj(any -> pieces.get(random.nextInt(pieces.size())))
                    .collect(Collectors.joining("", "/", ""));
            var result = result(site, uri);
            if (!result.equals("400")) {
                var decoded = URLDecoder.decode(uri, StandardCharsets.UTF_8).replaceAll("[/\\\\]+", "/");
                var path = URI.create(decoded).normalize().getPath() + "/";
                var owner = path.startsWith("/api/v2/") ? "/api/v2" : path.startsWith("/api/") ? "/api" : "root";
                assertThat(result).as(uri).startsWith(owner + " ");
                forwarded++;
            }
        }
        assertThat(forwarded).isGreaterThan(5_000);
    }

    @Test
    void shouldReadAPortWithoutRoutes() throws IOException {
        var json = new JsonMapper().readTree("""
                {"servicePort": 0, "http": true, "hosts": ["a.test"], "groups": [], "backends": []}""");

        assertThat(Catalog.read(json, Service.Port.class).allRoutes())
                .containsExactly(new Service.HostRoute("a.test", "", "", "", false));
    }

    private static String result(Site site, String uri) {
        try {
            var match = site.match(uri);
            return match.entry().route().service + " " + match.uri();
        } catch (Rejection rejection) {
            return rejection.response().status().codeAsText().toString();
        }
    }

    private static Site site(String... paths) {
        var site = new Site();
        var port = new Service.Port(0, true, List.of(), List.of(), List.of(), List.of(), List.of());
        for (var path : paths) {
            var rule = new Service.HostRoute("web.test", path, path.equals("/api/v2") ? path : "", "", false);
            site.add(new Site.Entry(rule, new Routes.Route(path.isEmpty() ? "root" : path, port)));
        }
        return site;
    }
}
