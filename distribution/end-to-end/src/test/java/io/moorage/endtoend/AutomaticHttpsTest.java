package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import io.moorage.testing.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters with TLS order certificates from Pebble for a team's routes. Challenges reach the built-in proxy on
 * 127.0.0.1, or Traefik on 127.0.0.2 for the names that start with {@code t-}.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("traefik")
@Tag("pebble")
class AutomaticHttpsTest {
    private static final Duration LIFETIME = Duration.ofSeconds(70);
    private static final List<String> INGRESSES = List.of("127.0.0.1", "127.0.0.2");
    private static final String LONG_NAME = "a".repeat(63) + ".test";
    private static final String APPS = """
            moorage: 1
            kind: service
            id: shop/web
            cpus: 0.1
            mem: 64MiB
            command: exec python3 -m http.server -b $MOORAGE_HOST_IP -d www $PORT
            port: 80
            routes: [broken.test, Shop.test, shop.localhost]
            files: {www/index.html: welcome, www/.well-known/acme-challenge/own: mine}
            """
            + idle("closed", "closed.test/a, t-closed.test/a, " + LONG_NAME, "allow: [192.0.2.0/24]")
            + idle("login", "login.test, t-login.test", "login: 'staff:ann:{SHA}CEo1Ae3vaEXy8eQZjsOiuBz1xrw='")
            + idle("named", "named.test", "certificate: named")
            + idle("own", "t-own.test", "acme: true");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    private final int http = Ports.free();
    private final int https = Ports.free();
    private final Map<String, MoorProcess> masters = new LinkedHashMap<>();
    private final List<MoorProcess> others = new ArrayList<>();
    private Pebble pebble;
    private TestHost operator;
    private TestHost team;

    @AfterEach
    void stop() throws Exception {
        masters.values().forEach(MoorProcess::killHard);
        for (var process : others) {
            var children = ProcessHandle.of(process.pid()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .toList();
            process.killHard();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        Keepers.endBelow(home);
        pebble.close();
    }

    @Test
    void shouldOrderAndRenewThroughAFailoverAndAnOutageWithoutAFailedRequest() throws Exception {
        startCluster();
        team.await(api("acme"), "The order waits for 'moor proxy'");
        assertThat(pebble.log()).doesNotContain("POST");
        startIngresses();
        checkRoutes();
        var load = team.start(
                "load",
                "bash -c 'while :; do %s; echo; %s; echo; sleep 0.5; done'"
                        .formatted(curl(INGRESSES.getFirst(), "shop.test"), curl(INGRESSES.getLast(), "shop.test")));
        others.add(load);
        checkTeams();

        team.output("moor rm /shop/login");
        awaitRenewal();
        assertThat(team.await(curl(INGRESSES.getLast(), "t-closed.test/a"), "Forbidden"))
                .doesNotContain("curl");
        int failures = state("broken.test").path("failures").asInt();
        killLeader();
        assertThat(state("broken.test").path("failures").asInt()).isBetween(failures, failures + 1);
        awaitRenewal();
        assertThat(pebble.log())
                .as("the accounts of the masters and of Traefik")
                .contains("now 2 accounts")
                .doesNotContain("now 3 accounts");

        pebble.stop();
        team.await(
                api("lists/problems"), "Host name 'shop.test' needs a new certificate", "ACME service is unreachable");
        pebble.restart(Duration.ofDays(90));
        awaitRenewal();
        assertThat(team.output(api("lists/problems"))).doesNotContain("'shop.test'");
        load.killHard();
        assertThat(load.output().lines()).hasSizeGreaterThan(20).containsOnly("welcome");
        assertThat(operator.output(api("secrets")))
                .contains("shop.test", "t-closed.test")
                .doesNotContain("login.test");
    }

    private void checkRoutes() {
        for (var ingress : INGRESSES) {
            team.await(curl(ingress, "shop.test"), "welcome");
            for (var path : List.of("closed.test/a", "t-closed.test/a", LONG_NAME)) {
                team.await(curl(ingress, path) + " -i --http1.1", "HTTP/1.1 403");
            }
            for (var host : List.of("login.test", "t-login.test")) {
                team.await(curl(ingress, host) + " -i --http1.1", "HTTP/1.1 401");
                team.await(curl(ingress, host) + " -i --http1.1 -u ann:sesame", "HTTP/1.1 503");
                assertThat(plain(ingress, host + "/.well-known/acme-challenge/own"))
                        .as("a redirect, or status 404 from Traefik's own ACME client")
                        .containsAnyOf("https://" + host, "HTTP/1.1 404");
            }
            team.await(curl(ingress, "t-own.test") + " -i", "HTTP/2 503");
            assertThat(plain(ingress, "closed.test/a")).contains("https://closed.test");
            assertThat(plain(ingress, "shop.test/")).contains("https://shop.test");
            team.await(curl(ingress, "named.test") + " -i --http1.1 --cacert named.pem", "HTTP/1.1 503");
        }
        assertThat(plain(INGRESSES.getFirst(), "shop.test/.well-known/acme-challenge/own"))
                .contains("mine");
        assertThat(team.output(api("acme"))).doesNotContain("named.test", "shop.localhost");
        team.await(api("lists/problems"), "Host name 'broken.test' needs a new certificate");
        assertThat(team.output("moor describe /shop/web"))
                .contains(
                        "https://shop.test:" + https,
                        "http://shop.localhost:" + http,
                        "The automatic certificate of 'shop.test' expires",
                        "DNS records");
    }

    private void checkTeams() {
        var blue = withToken("proxy --role blue");
        var shop = withToken("proxy --role shop");
        var key = api("certificates/key?host=shop.test") + " -X POST -w 'status %{http_code}'";
        assertThat(blue.output(key)).endsWith("status 404");
        assertThat(team.output(key)).endsWith("status 403");
        assertThat(shop.output(key)).endsWith("status 200");
        for (var list : List.of("acme", "certificates", "lists/problems", "secrets")) {
            assertThat(blue.output(api(list))).doesNotContain(".test");
        }
        assertThat(team.output(api("secrets"))).doesNotContain(".test");

        operator.output("moor run shared.yaml");
        blue.await(key, "another role uses the host name too");
        assertThat(shop.output(key)).endsWith("status 403");
    }

    private void startCluster() throws Exception {
        pebble = new Pebble(
                home.resolve("pebble"), "127.0.0.1", InetSocketAddress.createUnresolved("127.0.0.1", http), LIFETIME);
        pebble.resolve("broken.test", "127.0.0.3");
        for (var host : List.of("t-closed.test", "t-login.test", "t-own.test")) {
            pebble.resolve(host, INGRESSES.getLast());
        }
        writeFiles();
        var addresses = Stream.generate(() -> "127.0.0.1:" + Ports.freeForMaster())
                .limit(3)
                .toList();
        var all = String.join(",", addresses);
        operator = new TestHost(
                "localhost",
                "127.0.0.1",
                Path.of("/proc/self/ns/net"),
                home,
                Map.of(
                        "PATH",
                        home + ":" + System.getenv("PATH"),
                        "MOOR_PLUGINS",
                        AuthorShell.ROOT
                                .resolve("frameworks/marathon-like/target")
                                .toString(),
                        "MOOR_MASTER",
                        all.replace("127.", "https://127.")));
        operator.output("chmod 755 . moor; moor cluster init --cluster-secret secret");
        for (var address : addresses) {
            var name = "m" + masters.size();
            masters.put(
                    address,
                    operator.start(
                            name,
                            "moor master --http %s --masters %s --data %s --grid-port %d --cluster-secret secret --launch-policy policy.json --acls acls.json --acme-email ops@shop.test %s"
                                    .formatted(
                                            address, all, name, Ports.free(), String.join(" ", pebble.masterFlags()))));
        }
        operator.await(
                "curl -sS --cacert m0/authority.pem https://%s/moorage/v1/ready".formatted(addresses.getFirst()),
                "\"ready\":true");
        operator = withToken("admin --admin");
        team = withToken("ann --role shop");
        operator.await(api("acme"), "\"enabled\":true");
        others.add(operator.start(
                "agent",
                "moor agent --master %s --data a --http 127.0.0.1:%d --cluster-secret secret"
                        .formatted(all, Ports.free())));
        operator.await(api("state"), "\"connected\":true", "\"hostname\"");
        team.output("moor secret set named <named.pem; for file in app-*.yaml; do moor run --timeout 200 $file; done");
    }

    private void writeFiles() throws Exception {
        Files.writeString(
                home.resolve("moor"),
                "#!/bin/sh\nexec '%s' \"$@\"\n"
                        .formatted(String.join("' '", MoorProcess.command(List.of(), List.of()))));
        // A file with several definitions would be an application, whose plugin this cluster lacks.
        var apps = APPS.split("---\n", -1);
        for (int i = 0; i < apps.length; i++) {
            Files.writeString(home.resolve("app-%d.yaml".formatted(i)), apps[i]);
        }
        Files.writeString(
                home.resolve("shared.yaml"),
                idle("zone", "shop.test/blue", "").replace("shop/zone", "zone\nrole: blue"));
        Files.writeString(
                home.resolve("named.pem"), TestCertificate.of("named.test").pem());
        Files.writeString(home.resolve("policy.json"), """
                {"roles": {"shop": {"proxy_hosts": ["*.test", "*.localhost"]}, "blue": {"proxy_hosts": ["*.test"]}},
                 "protect_services": false}""");
        Files.writeString(home.resolve("acls.json"), """
                {"read_certificate_keys": [{"principals": {"values": ["proxy"]}, "roles": {"type": "ANY"}}]}""");
    }

    private void startIngresses() throws IOException {
        operator.output("umask 077; moor token create edge --renewing ingress >credential");
        var flags = " --credential credential --http %1$s:%2$d --https %1$s:%3$d";
        var resolver = "TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_";
        others.add(operator.with("LEGO_CA_CERTIFICATES", pebble.authority().toString())
                .with(resolver + "CASERVER", pebble.directoryUrl())
                .with(resolver + "HTTPCHALLENGE_ENTRYPOINT", "web")
                .start(
                        "traefik",
                        "env -u MOOR_TOKEN moor ingress --traefik "
                                + AuthorShell.ROOT.resolve(".build/traefik/bin/traefik")
                                + flags.formatted(INGRESSES.getLast(), http, https)));
        others.add(operator.start(
                "proxy",
                "env -u MOOR_TOKEN moor proxy --service-ports none"
                        + flags.formatted(INGRESSES.getFirst(), http, https)));
    }

    private void killLeader() {
        var leader = Json.read(team.output(api("ready")))
                .path("leader")
                .asText(masters.keySet().iterator().next());
        masters.remove(leader).killHard();
    }

    /** Waits until the masters have a newer certificate, and both ingresses present it. */
    private void awaitRenewal() {
        var before = state("shop.test").path("expiresAt");
        var after = Outages.AWAIT_LONG.until(
                "a renewal",
                () -> state("shop.test"),
                now -> !now.path("expiresAt").equals(before));
        var time = after.path("expiresAt").asText().replaceAll(".*T|Z", "");
        INGRESSES.forEach(ingress -> team.await(curl(ingress, "shop.test") + " -v 2>&1 | grep 'expire date'", time));
    }

    private JsonNode state(String host) {
        return Json.read(team.await(api("acme"), "\"enabled\""))
                .path("certificates")
                .valueStream()
                .filter(one -> one.path("host").asText().equals(host))
                .findFirst()
                .orElseThrow();
    }

    private TestHost withToken(String arguments) {
        return operator.with(
                "MOOR_TOKEN",
                operator.output("moor token create %s --secret secret 2>token.log".formatted(arguments))
                        .strip());
    }

    private String api(String path) {
        return "curl -sS -m 30 --cacert m0/authority.pem -H \"Authorization: Bearer $MOOR_TOKEN\" -H 'Content-Type: application/json' 'https://%s/moorage/v1/%s'"
                .formatted(masters.keySet().iterator().next(), path);
    }

    private String curl(String ingress, String path) {
        return "curl -sS -m 30 --cacert %s --connect-to ::%s:%d https://%s"
                .formatted(pebble.roots(), ingress, https, path);
    }

    private String plain(String ingress, String path) {
        return team.output("curl -sSi -m 30 --connect-to ::%s:%d http://%s".formatted(ingress, http, path));
    }

    private static String idle(String id, String routes, String proxy) {
        return "---\nmoorage: 1\nkind: service\nid: shop/%s\ncommand: 'false'\ninstances: 0\nport: 80\nroutes: [%s]\nproxy: {%s}\n"
                .formatted(id, routes, proxy);
    }
}
