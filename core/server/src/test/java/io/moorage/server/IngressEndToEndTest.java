package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import io.moorage.testing.TestCertificate;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Certificates on their way from a secret to a real proxy, with authentication. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(OS.LINUX)
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IngressEndToEndTest {
    private static final String KEY = "POST /moorage/v1/certificates/key?host=";
    private static final String ACLS = """
            {"read_certificate_keys": [{"principals": {"values": ["proxy"]}, "roles": {"type": "ANY"}}]}""";

    private final LocalCluster up = new LocalCluster("marathon-like");
    private final int httpsPort = Ports.free();
    private TokenHolder operator;
    private TokenHolder proxyToken;

    IngressEndToEndTest() throws IOException {}

    @BeforeAll
    void start() throws IOException {
        up.start("--authenticate", "--acls", ACLS);
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
        proxyToken = TokenHolder.create(up, "proxy --admin");
    }

    @AfterAll
    void stop() throws IOException {
        up.close();
    }

    @Test
    void shouldGiveAKeyOnlyToAGrantedCallerAndOnlyOfAValidCertificate() throws Exception {
        assertThat(set("keys", TestCertificate.of("keys.test").pem())).startsWith("200");
        assertThat(set("password", "hunter2")).startsWith("200");
        deploy("keys", "keys", 0);
        deploy("wrong", "keys", 0);
        deploy("password", "password", 0);
        deploy("missing", "missing", 0);

        assertThat(operator.send(KEY + "keys.test")).startsWith("403").contains("read_certificate_keys");
        assertThat(describe("keys")).contains("'operator' may not read");
        assertThat(TokenHolder.create(up, "red --role red").send(KEY + "keys.test"))
                .startsWith("403");
        assertThat(TokenHolder.create(up, "proxy --read-only").send(KEY + "keys.test"))
                .startsWith("403");
        var blue = TokenHolder.create(up, "proxy --role blue");
        assertThat(blue.send(KEY + "keys.test")).startsWith("404");
        assertThat(blue.json("/moorage/v1/certificates").path("certificates")).isEmpty();
        assertThat(TokenHolder.create(up, "proxy --role red").send(KEY + "keys.test"))
                .startsWith("403")
                .contains("proxy_hosts");
        assertThat(proxyToken.send(KEY + "wrong.test")).startsWith("409").contains("only for keys.test");
        assertThat(proxyToken.send(KEY + "password.test")).startsWith("409").doesNotContain("hunter2");
        assertThat(proxyToken.send(KEY + "keys.test")).startsWith("200");

        assertThat(describe("keys")).doesNotContain("may not read");
        assertThat(describe("wrong")).contains("the certificate is only for keys.test");
        assertThat(describe("missing")).contains("moor secret set missing --role red");
        assertThat(set("keys", TestCertificate.of("keys.test").pem()))
                .as("despite the wrong app")
                .startsWith("200");
        assertThat(Files.readAllLines(find("audit.log")))
                .anyMatch(line -> line.matches(".*\"proxy\".*/certificates/key.*\"keys.test\".*\"red\".*200.*"))
                .anyMatch(line -> line.matches(".*\"operator\".*/certificates/key.*403.*"));
    }

    @Test
    void shouldReplaceACertificateUnderLoadAndKeepItAfterBadOnes() throws Exception {
        var first = TestCertificate.of("shop.test");
        var second = TestCertificate.of("*.test");
        var client = TestCertificate.trusting(first, second);
        var proxy = serve("shop", first, "-Dio.netty.handler.ssl.noOpenSsl=false");
        var running = new AtomicBoolean(true);
        Set<String> serials = ConcurrentHashMap.newKeySet();
        try {
            up.await("the proxy", () -> proxy.output().contains("Proxy listening"));
            var load = new ArrayList<FutureTask<Boolean>>();
            for (int i = 0; i < 2; i++) {
                load.add(new FutureTask<>(() -> {
                    while (running.get()) {
                        serials.add(request(client, "shop.test"));
                    }
                    return true;
                }));
                Thread.ofPlatform().start(load.getLast());
            }
            up.await(
                    "the first certificate",
                    () -> serials.contains(first.serial()) || load.getFirst().isDone());

            assertThat(set("shop", second.certificatePem() + first.keyPem()))
                    .startsWith("400")
                    .contains("does not match");
            assertThat(set("shop", TestCertificate.of("other.test").pem())).contains("only for other.test");
            assertThat(set(
                            "shop",
                            TestCertificate.expiringAt(Instant.now().minusSeconds(5), "shop.test")
                                    .pem()))
                    .contains("expired at");
            assertThat(set("shop", "nonsense")).contains("must be PEM");
            assertThat(describe("shop")).contains("serial " + first.serial());
            assertThat(set("shop", second.pem())).startsWith("200");
            up.await(
                    "the second certificate",
                    () -> serials.contains(second.serial()) || load.getFirst().isDone());
            operator.send("DELETE /moorage/v1/secrets/shop?role=red");
            up.await("a warning", () -> proxy.output().contains("Keeping the previous one"));

            running.set(false);
            for (var one : load) {
                one.get();
            }
            assertThat(request(client, "shop.test")).isEqualTo(second.serial());
        } finally {
            running.set(false);
            proxy.stop();
        }
        assertNowhere(second);
    }

    @Test
    void shouldUseJavasTlsIfBoringSslIsUnavailable() throws Exception {
        var own = TestCertificate.of("java.test");
        var proxy = serve("java", own, "-Dio.netty.handler.ssl.noOpenSsl=true");
        try {
            up.await("the proxy", () -> proxy.output().contains("Proxy listening"));
            up.await("the certificate", () -> proxy.output().contains("Loaded the certificate for 'java.test'"));

            assertThat(request(TestCertificate.trusting(own), "java.test")).isEqualTo(own.serial());
            assertThat(proxy.output()).containsOnlyOnce("Cannot load BoringSSL");
        } finally {
            proxy.stop();
        }
    }

    /** Deploys an app with the certificate, and starts a proxy once it is healthy. */
    private MoorProcess serve(String id, TestCertificate own, String jvmFlag) throws Exception {
        set(id, own.pem());
        deploy(id, id, 1);
        up.await(
                "an instance",
                () -> !operator.json("/v2/discovery/apps/" + id)
                        .at("/ports/0/backends")
                        .isEmpty());
        var arguments = "proxy --master %s --service-ports none --http 127.0.0.1:0 --https 127.0.0.1:%d"
                .formatted(up.address(), httpsPort);
        var prefix = List.of("env", "MOOR_TOKEN=" + proxyToken.token(), "JAVA_TOOL_OPTIONS=" + jvmFlag);
        return new MoorProcess(prefix, up.home(), "proxy-" + id, arguments.split(" ", -1));
    }

    /** Returns the serial number of the certificate. */
    private String request(SSLContext client, String host) throws IOException {
        try (var socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", httpsPort)) {
            var parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host)));
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write("GET /shop/ HTTP/1.0\r\nHost: %s\r\n\r\n"
                            .formatted(host)
                            .getBytes(StandardCharsets.UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 200");
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getSerialNumber()
                    .toString(16);
        }
    }

    private void assertNowhere(TestCertificate own) throws IOException {
        var encoded = Base64.getEncoder().encodeToString(own.key().getEncoded());
        try (var files = LiveFiles.walk(up.home())) {
            for (var file : files.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .toList()) {
                assertThat(LiveFiles.read(file).contains(encoded.substring(48, 64)))
                        .as("%s has the key", file)
                        .isFalse();
            }
        }
    }

    private Path find(String name) throws IOException {
        try (var files = LiveFiles.walk(up.data())) {
            return files.filter(file -> file.endsWith(name)).findFirst().orElseThrow();
        }
    }

    private void deploy(String id, String secret, int instances) throws Exception {
        var app = """
                {'id':'%s','role':'red','instances':%d,'cpus':0.1,'mem':64,'ports':[0],
                 'cmd':'exec python3 -m http.server --bind 127.0.0.1 $PORT0',
                 'healthChecks':[{'protocol':'MESOS_TCP','delaySeconds':0,'intervalSeconds':1}],
                 'labels':{'HAPROXY_0_VHOST':'%s.test','MOORAGE_0_TLS_SECRET':'%s',
                           'HAPROXY_0_PATH':'/shop','HAPROXY_0_HTTP_BACKEND_PROXYPASS_PATH':'/shop'}}""".formatted(id, instances, id, secret);
        assertThat(operator.send("POST /v2/apps " + app)).startsWith("201");
    }

    private String set(String name, String value) throws Exception {
        var body = HttpRequest.BodyPublishers.ofString(
                Json.object().put("value", value).toString());
        return operator.send(operator.request("PUT /moorage/v1/secrets/" + name + "?role=red")
                .PUT(body));
    }

    private String describe(String id) {
        return operator.moor("describe", "/" + id).output();
    }
}
