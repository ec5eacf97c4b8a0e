package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.KnotServer;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A master orders a wildcard from Pebble through a zone in Knot, for the built-in proxy on 127.0.0.1 and Traefik on
 * 127.0.0.2. The services have no instances, so status 503 shows a completed handshake.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("traefik")
@Tag("pebble")
@Tag("knot")
class WildcardHttpsTest {
    private static final List<String> INGRESSES = List.of("127.0.0.1", "127.0.0.2");
    private static final String WILDCARD = "*.preview.shop.test";
    private static final String PREVIEW = "shop-pr-7.preview.shop.test";
    private static final String RECORD = "delegated.shop.test.";
    private static final String ZONE = """
            *.preview A 127.0.0.1
            _acme-challenge.preview CNAME delegated
            delegated TXT other""";
    /** The files {@code fail} and {@code hang} make it do that after it has added the record. */
    private static final String SCRIPT = """
            #!/bin/sh -e
            cd "${0%/*}"
            knot() { /usr/sbin/knotc -c knot/knot.conf -- "$@"; }
            knot zone-begin shop.test
            if [ "$1" = cleanup ]; then knot zone-unset shop.test "$2" TXT "$3" || true; else knot zone-set shop.test "$2" 60 TXT "$3"; fi
            knot zone-commit shop.test
            if [ "$1" = present ] && [ -e fail ]; then echo "token k4711 is over its quota" >&2; exit 3; fi
            while [ "$1" = present ] && [ -e hang ]; do sleep 0.2; done
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    private final int http = Ports.free();
    private final int https = Ports.free();
    private final String address = "127.0.0.1:" + Ports.freeForMaster();
    private final List<MoorProcess> processes = new ArrayList<>();
    private KnotServer knot;
    private Pebble pebble;
    private TestHost operator;
    private TestHost team;

    @AfterEach
    void stop() throws IOException {
        Files.deleteIfExists(home.resolve("hang"));
        for (var process : processes) {
            var children = ProcessHandle.of(process.pid()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .toList();
            process.killHard();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        knot.close();
        pebble.close();
    }

    @Test
    void shouldServePreviewsWithOneCertificateFromItsFirstOrderToItsRemoval() throws Exception {
        startMaster();
        failAndRestartWithACommand();
        startIngresses();
        create(team, "preview.yaml");
        INGRESSES.forEach(ingress -> team.await(curl(ingress, PREVIEW), "cert's \"" + WILDCARD, " 503"));
        assertThat(team.output("moor describe /shop/web-pr-7"))
                .contains("The automatic certificate of '%s' expires".formatted(WILDCARD));
        checkKeys();
        renewByUpdates();
        assertThat(operator.output(api("secrets")))
                .contains("wildcard/preview.shop.test")
                .doesNotContain(PREVIEW, "blue.preview");

        operator.output("moor settings unset acme-wildcards acme-dns-server acme-dns-key");
        INGRESSES.forEach(ingress -> team.await(curl(ingress, PREVIEW), "cert's \"" + PREVIEW, " 503"));
        assertThat(operator.output(api("acme"))).doesNotContain(WILDCARD);
    }

    /** No ingress runs yet. A new leader knows the record of the interrupted order only from the stored state. */
    private void failAndRestartWithACommand() throws Exception {
        create(operator, "blue.yaml");
        operator.output("touch fail; moor settings set 'acme-wildcards=%s' acme-dns-resolver=%s acme-dns-command=%s"
                .formatted(WILDCARD, knot.address(), home.resolve("dns")));
        operator.await(api("acme"), "exited with status 3", "token k4711 is over its quota");
        operator.output("touch hang; rm fail");
        var blue = withToken("bob --role blue");
        for (var list : List.of("acme", "certificates")) {
            assertThat(blue.await(api(list), WILDCARD, "an operator can see the cause"))
                    .doesNotContain("k4711");
        }

        Outages.AWAIT_LONG.until("the second attempt's record", () -> knot.values(RECORD), all -> all.size() == 2);
        processes.getFirst().killHard();
        operator.output("rm hang");
        pebble.restart(Duration.ofSeconds(90)); // The next order has another value.
        processes.getFirst().startAgain();
        operator.await(api("acme"), "\"state\":\"valid\"");
        awaitCleanZone();
    }

    private void checkKeys() {
        var key = api("certificates/key?host=%s") + " -X POST -w 'status %%{http_code}'";
        assertThat(withToken("proxy --role red").output(key.formatted(PREVIEW))).endsWith("status 200");
        assertThat(team.output(key.formatted(PREVIEW))).endsWith("status 403");
        assertThat(withToken("proxy --role red/env.shop.pr-7").output(key.formatted(PREVIEW)))
                .contains("may not read the key of '%s'".formatted(WILDCARD))
                .endsWith("status 403");
        for (var token : List.of("proxy --role blue", "blue-proxy --admin")) {
            assertThat(withToken(token).output(key.formatted("blue.preview.shop.test")))
                    .contains("may not read the key of '%s'".formatted(WILDCARD))
                    .endsWith("status 403");
        }
        assertThat(withToken("proxy --role red").output(key.formatted(WILDCARD)))
                .endsWith("status 404");
    }

    private void renewByUpdates() throws Exception {
        Files.writeString(home.resolve("right.key"), KnotServer.KEY);
        var change =
                "{\"unset\": [\"acme-dns-command\"], \"set\": {\"acme-dns-server\": \"%s\", \"acme-dns-key\": \"%s\"}}"
                        .formatted(knot.address(), "hmac-sha256:acme:d3Jvbmc=");
        operator.output("%s -f -d '%s'".formatted(api("settings"), change));
        var problems =
                operator.await(api("lists/problems"), "'%s' needs a new certificate".formatted(WILDCARD), "BADSIG");
        assertThat(problems).containsOnlyOnce("needs a new certificate");
        assertThat(team.output(api("lists/problems"))).contains(WILDCARD).doesNotContain("BADSIG");

        pebble.restart(Duration.ofDays(90));
        operator.output("moor settings set acme-dns-key=right.key");
        var expiry = operator.await(api("acme"), "\"state\":\"valid\"", "\"failures\":0")
                .replaceAll("(?s).*\"expiresAt\":\"[^T]*T([^Z]*)Z.*", "$1");
        INGRESSES.forEach(ingress -> team.await(curl(ingress, PREVIEW) + " 2>&1 | grep 'expire date'", expiry));
        assertThat(operator.output("moor settings; cat master.log")).doesNotContain(KnotServer.SECRET);
        awaitCleanZone();
    }

    private void awaitCleanZone() {
        Outages.AWAIT_LONG.until("only the other value", () -> knot.values(RECORD), List.of("other")::equals);
        Outages.AWAIT_LONG.until(
                "no stored record", () -> operator.output(api("secrets")), all -> !all.contains("dns-record/"));
    }

    private void startMaster() throws Exception {
        knot = new KnotServer(home.resolve("knot"), Map.of("shop.test", ZONE));
        pebble = new Pebble(
                home.resolve("pebble"),
                "127.0.0.1",
                InetSocketAddress.createUnresolved("127.0.0.1", http),
                Duration.ofDays(90));
        pebble.useDnsServer(knot.address() + ":53");
        pebble.restart(Duration.ofDays(90));
        writeFiles();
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
                        "https://" + address));
        operator.output("chmod 755 moor dns; moor cluster init --cluster-secret secret");
        processes.add(operator.start(
                "master",
                "moor master --http %s --data m --grid-port %d --cluster-secret secret --launch-policy policy.json --acls acls.json %s"
                        .formatted(address, Ports.free(), String.join(" ", pebble.masterFlags()))));
        operator.await(
                "curl -sS --cacert m/authority.pem https://%s/moorage/v1/ready".formatted(address), "\"ready\":true");
        operator = withToken("admin --admin");
        team = withToken("ann --role red");
    }

    private void writeFiles() throws IOException {
        Files.writeString(
                home.resolve("moor"),
                "#!/bin/sh\nexec '%s' \"$@\"\n"
                        .formatted(String.join("' '", MoorProcess.command(List.of(), List.of()))));
        Files.writeString(home.resolve("dns"), SCRIPT);
        Files.writeString(home.resolve("preview.yaml"), idle("shop/web-pr-7", "red/env.shop.pr-7", PREVIEW));
        Files.writeString(home.resolve("blue.yaml"), idle("blue/web", "blue", "blue.preview.shop.test"));
        Files.writeString(home.resolve("policy.json"), """
                {"roles": {"red": {"proxy_hosts": ["*.preview.shop.test"]}, "blue": {"proxy_hosts": ["blue.preview.shop.test"]}},
                 "protect_services": false}""");
        Files.writeString(home.resolve("acls.json"), """
                {"read_certificate_keys": [{"principals": {"values": ["proxy"]}, "roles": {"type": "ANY"}},
                  {"principals": {"values": ["blue-proxy"]}, "roles": {"values": ["blue"]}}]}""");
    }

    private void startIngresses() throws IOException {
        operator.output("umask 077; moor token create edge --renewing ingress >credential");
        var flags = " --credential credential --http %1$s:%2$d --https %1$s:%3$d";
        processes.add(operator.start(
                "traefik",
                "env -u MOOR_TOKEN moor ingress --traefik "
                        + AuthorShell.ROOT.resolve(".build/traefik/bin/traefik")
                        + flags.formatted(INGRESSES.getLast(), http, https)));
        processes.add(operator.start(
                "proxy",
                "env -u MOOR_TOKEN moor proxy --service-ports none"
                        + flags.formatted(INGRESSES.getFirst(), http, https)));
    }

    /** The command also reports that the cluster has no agent. */
    private static void create(TestHost caller, String file) {
        assertThat(caller.run("moor run --detach " + file).output()).contains("Created service");
    }

    private TestHost withToken(String arguments) {
        return operator.with(
                "MOOR_TOKEN",
                operator.output("moor token create %s --secret secret 2>token.log".formatted(arguments))
                        .strip());
    }

    private String api(String path) {
        return "curl -sS -m 30 --cacert m/authority.pem -H \"Authorization: Bearer $MOOR_TOKEN\" -H 'Content-Type: application/json' 'https://%s/moorage/v1/%s'"
                .formatted(address, path);
    }

    private String curl(String ingress, String host) {
        return "curl -sSv -m 30 --cacert %s --connect-to ::%s:%d https://%s"
                .formatted(pebble.roots(), ingress, https, host);
    }

    private static String idle(String id, String role, String host) {
        return "moorage: 1\nkind: service\nid: %s\nrole: %s\ncommand: 'false'\ninstances: 0\nport: 80\nroutes: [%s]\n"
                .formatted(id, role, host);
    }
}
