package io.moorage.agent.runtime.python;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The script {@code guard.py}, with curl in place of uv. */
@Timeout(60)
class DownloadProxyTest {
    private static final String GUARD = "src/main/resources/io/moorage/agent/runtime/python/guard.py";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String authority = "127.0.0.1:" + server.getAddress().getPort();
    private final String url = "http://" + authority;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    DownloadProxyTest() throws IOException {
        server.createContext("/", exchange -> {
            var target = exchange.getRequestURI().toString();
            requests.add(target);
            exchange.getResponseHeaders().add("Location", url + "/private");
            exchange.sendResponseHeaders(target.endsWith("/moved") ? 302 : 200, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void shouldReachLoopbackOnlyWithAGrant() throws Exception {
        assertThat(curl("", Map.of("NO_PROXY", "*"), url + "/simple")).contains("'local_urls'", "status 403");
        assertThat(curl(url, Map.of(), "https://" + authority)).contains("'local_urls'");
        assertThat(requests).isEmpty();

        assertThat(curl(url, Map.of(), url + "/simple?a=b")).isEqualTo("status 200");
        assertThat(requests).containsExactly("/simple?a=b");
    }

    @Test
    void shouldCheckTheTargetOfARedirect() throws Exception {
        assertThat(curl(url + "/simple", Map.of(), url + "/simple/moved")).contains("'local_urls'", "status 403");
        assertThat(requests).containsExactly("/simple/moved");
    }

    @Test
    void shouldOpenAGrantedTunnel() throws Exception {
        assertThat(curl("https://" + authority, Map.of(), "--proxytunnel " + url + "/a"))
                .isEqualTo("status 200");
    }

    @Test
    void shouldUseTheTasksOwnProxy() throws Exception {
        assertThat(curl(url, Map.of("http_proxy", url), url + "/simple")).isEqualTo("status 200");
        assertThat(curl("", Map.of("http_proxy", url), url + "/other")).contains("status 403");
        assertThat(requests).containsExactly(url + "/simple");
    }

    @Test
    void shouldNeedAGrantForAProxyOnLoopback() throws Exception {
        assertThat(curl(url + "/simple", Map.of("http_proxy", url + "/simple"), url + "/simple"))
                .contains("'local_urls'", "status 403");
        assertThat(requests).isEmpty();
    }

    @Test
    void shouldServeNobodyWithoutItsPassword() throws Exception {
        assertThat(curl(url, Map.of(), "--proxy ${http_proxy#*@} " + url)).isEqualTo("status 407");
    }

    private static String curl(String grants, Map<String, String> variables, String arguments) throws Exception {
        var command = "curl -q -sL -o /dev/null -w 'status %{http_code}' " + arguments;
        var builder = new ProcessBuilder("python3", "-I", GUARD, "sh", "-c", command).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(variables);
        builder.environment().put(PythonTools.LOCAL_URLS, grants);
        try (var output = builder.start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
