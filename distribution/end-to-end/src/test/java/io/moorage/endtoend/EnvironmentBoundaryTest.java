package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Plain services in the roles of environments, beside their originals. Each responds with its own ID. */
@Tag("gate")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("restic")
class EnvironmentBoundaryTest {
    private static final String STAGING = "shop/env.shop.staging";
    private static final String ON_NODE1 = "constraints: [[hostname, IS, node1]]\n";
    private static final String PROCESS = """
            command: echo "[$MARATHON_APP_ID]" >index.html; exec busybox httpd -f -p $PORT
            """;
    private static final String TEMPLATE = """
            files: {peers: {onChange: SIGCONT, text: "{{range /app/db default}}at {{.host}}:{{.port}}{{else}}nobody{{end}}"}}
            """;

    @Test
    void shouldSeparateTheNamesOfTheDefaultRolesEnvironmentWithoutTls() throws Exception {
        try (var cluster = new LocalCluster().start("--runtime", "process")) {
            TestHost.install(cluster.home());
            var shell = TestHost.clientOf(cluster, "shell");
            run(shell, "app/db", "*", PROCESS + "visibleTo: '*'");
            run(shell, "app/cache", "stateful", PROCESS);
            run(shell, "app/web-staging", "env.app.staging", PROCESS + TEMPLATE);

            assertThat(exec(shell, "app/web-staging", "cat /etc/hosts peers"))
                    .contains("web.app.moorage", "nobody")
                    .doesNotContain("db.app", "cache.app");

            run(shell, "app/db-staging", "env.app.staging", PROCESS);

            awaitResponse(shell, "app/web-staging", "db.app.moorage:8080", "app/db-staging");
            shell.await("moor exec app/web-staging -- cat peers", "at " + address(shell, "app/db-staging"));
            awaitResponse(shell, "app/cache", "db.app.moorage:8080", "app/db");
            assertThat(exec(shell, "app/cache", "cat /etc/hosts")).doesNotContain("staging", "web.app");
        }
    }

    @Test
    void shouldSeparateAnEnvironmentWithTls(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        var cluster = new MultiHostCluster(directory);
        try {
            cluster.addPolicy("protect_services", "{\"ingress_addresses\": [\"%s\"]}".formatted(GATEWAY));
            cluster.addPolicy("image_users", "[\"*\"]");
            cluster.startWithOneMaster("");
            cluster.startProxy();
            var team = cluster.team();
            var token = cluster.operator().output("moor token create ci --role shop --env shop/staging 2>/dev/null");
            var staging = team.with("MOOR_TOKEN", token.strip());

            startProduction(team);
            checkCopiedVolume(team, staging);
            checkNamesAndNetwork(team, staging);
            checkTokens(staging);
            checkBundles(cluster, staging);
            checkDefaultRole(cluster.tenant("*"));
            cluster.assertCleanLogs();
        } finally {
            cluster.stop();
        }
    }

    private static void startProduction(TestHost team) {
        team.output("echo hunter2 | moor secret set password");
        run(
                team,
                "shop/db",
                "shop",
                PROCESS + ON_NODE1 + "visibleTo: [shop]\nvolumes: {data: {name: orders, size: 9MiB}}");
        // The hosts share a file system, so a copy that followed the link would take the original from its owner.
        exec(
                team,
                "shop/db",
                "umask 077; mkdir data/rows; echo first >data/rows/1; ln -s $(readlink data)/rows/1 data/link");
        team.output("moor volume snapshot orders");
    }

    private static void checkCopiedVolume(TestHost team, TestHost staging) {
        var copy = "moor volume create orders --from orders --role " + STAGING;
        assertThat(staging.run(copy).output()).contains("not found");
        team.output(copy);
        run(
                team,
                "shop/db-staging",
                STAGING,
                PROCESS + "routes: [staging.shop.test]\ntoken: write\nvolumes: {data: {name: orders, size: 9MiB}}");

        assertThat(exec(staging, "shop/db-staging", "echo second >>data/rows/1; cat data/rows/1"))
                .contains("first\nsecond");
        assertThat(exec(team, "shop/db", "cat data/rows/1")).contains("first").doesNotContain("second");
    }

    private static void checkNamesAndNetwork(TestHost team, TestHost staging) {
        run(staging, "shop/web-staging", STAGING, PROCESS + ON_NODE1);
        run(
                staging,
                "shop/box-staging",
                STAGING,
                "image: {name: '%s', aliases: {db: /shop/db}, hiddenServices: /shop/}"
                        .formatted(MultiHostCluster.IMAGE));
        run(team, "shop/web-preview", "shop/env.shop.preview", PROCESS + "constraints: [[hostname, IS, node2]]");
        var original = address(team, "shop/db");
        var copy = address(team, "shop/db-staging");

        awaitResponse(staging, "shop/web-staging", "db.shop.moorage:8080", "shop/db-staging");
        awaitResponse(staging, "shop/box-staging", "db:8080", "shop/db-staging");
        awaitResponse(staging, "shop/web-staging", copy, "shop/db-staging");
        awaitResponse(team, "shop/db", original, "shop/db");
        team.await("curl -sS -H 'Host: staging.shop.test' %s:8000".formatted(GATEWAY), "[/shop/db-staging]");
        assertClosed(staging, "shop/web-staging", original);
        assertClosed(staging, "shop/box-staging", original);
        assertClosed(team, "shop/db", copy, address(team, "shop/box-staging"));
        assertClosed(team, "shop/web-preview", original, copy);
        assertThat(exec(team, "shop/web-preview", "cat /etc/hosts")).doesNotContain("db");
        var volume = exec(team, "shop/db", "readlink data").strip();
        assertThat(exec(staging, "shop/web-staging", "ls %s/rows || true".formatted(volume)))
                .contains("Permission denied");

        run(team, "shop/mail", "shop", PROCESS + "visibleTo: [%s]".formatted(STAGING));
        awaitResponse(staging, "shop/web-staging", "mail.shop.moorage:8080", "shop/mail");
    }

    private static void checkTokens(TestHost staging) {
        var token = exec(staging, "shop/db-staging", "cat \"$MOOR_TOKEN_FILE\"").strip();
        for (var shell : List.of(staging, staging.with("MOOR_TOKEN", token))) {
            assertThat(shell.output("moor ps; moor secret list; moor volume list"))
                    .contains("shop/db-staging", "orders")
                    .doesNotContain("shop/mail", "preview", "password")
                    .doesNotContainPattern("orders\\s+shop\\s");
            for (var command : List.of(
                    "logs /shop/db",
                    "exec /shop/db -- true",
                    "scale /shop/db 0",
                    "secret rm password --role shop",
                    "volume export orders ~/export --role shop")) {
                var result = shell.run("moor " + command);
                assertThat(result.exitCode()).as(command).isNotZero();
                assertThat(result.output()).as(command).doesNotContain("Invalid arguments");
            }
            shell.output("moor batch run --cpus 0.1 -- true");
        }
    }

    /** Production runs the directory and the image that only staging has, as after a promotion. */
    private static void checkBundles(MultiHostCluster cluster, TestHost staging) throws Exception {
        staging.with("DOCKER_HOST", cluster.agents().getFirst().environment().get("DOCKER_HOST"))
                .output("""
                mkdir code; echo tested >code/version
                echo '{moorage: 1, kind: service, id: shop/code-staging, cpus: 0.1, workdir: code, image: {local: "%s"}}' >code.yaml
                moor run code.yaml""".formatted(MultiHostCluster.IMAGE));
        var list = "moor bundles -o json | grep -o '\"%s[0-9a-f]*\"' | tr -d '\"'";
        var image = staging.output(list.formatted("stored:sha256:")).strip();
        var code = staging.output(list.formatted("sha256:"))
                .lines()
                .filter(id -> !image.endsWith(id))
                .findFirst()
                .orElseThrow();
        var fields = "image: '%s'\nworkdir: '%s'\nconstraints: [[hostname, IS, node2]]".formatted(image, code);

        run(cluster.team(), "shop/promoted", "shop", fields);

        assertThat(exec(cluster.team(), "shop/promoted", "/bin/busybox cat version"))
                .contains("tested");
        assertThat(cluster.tenant("blue")
                        .with(
                                "JOB",
                                "{moorage: 1, kind: job, id: other, command: 'true', workdir: '%s'}".formatted(code))
                        .run("echo \"$JOB\" >job.yaml; moor run job.yaml; moor describe batch:other")
                        .output())
                .contains("role 'blue' has no such bundle");
    }

    private static void checkDefaultRole(TestHost admin) {
        run(admin, "app/db", "*", PROCESS);
        run(admin, "app/db-staging", "env.app.staging", PROCESS);

        awaitResponse(admin, "app/db", "db.app.moorage:8080", "app/db");
        awaitResponse(admin, "app/db-staging", "db.app.moorage:8080", "app/db-staging");
        assertClosed(admin, "app/db-staging", address(admin, "app/db"));
        assertClosed(admin, "app/db", address(admin, "app/db-staging"));
    }

    private static void run(TestHost shell, String id, String role, String fields) {
        shell.with(
                        "DEFINITION",
                        "moorage: 1\nkind: service\nid: %s\nrole: '%s'\ncpus: 0.1\nmem: 64MiB\nport: 8080\n%s"
                                .formatted(id, role, fields))
                .output("echo \"$DEFINITION\" >service.yaml; moor run service.yaml");
    }

    /** Returns the host and port of a service's only instance, as the instance knows them. */
    private static String address(TestHost shell, String id) {
        return exec(shell, id, "echo $MOORAGE_HOST_IP:$PORT0").strip();
    }

    private static String exec(TestHost shell, String id, String script) {
        return shell.with("SCRIPT", script).output("moor exec /%s -- /bin/busybox sh -c \"$SCRIPT\"".formatted(id));
    }

    private static String fetch(String address) {
        return "/bin/busybox timeout 3 /bin/busybox wget -q -O - http://%s/".formatted(address);
    }

    private static void awaitResponse(TestHost shell, String client, String address, String server) {
        shell.await("moor exec /%s -- %s".formatted(client, fetch(address)), "[/%s]".formatted(server));
    }

    /** The firewall drops packets, so only a timeout shows that an address is right and closed. */
    private static void assertClosed(TestHost shell, String client, String... addresses) {
        for (var address : addresses) {
            assertThat(exec(shell, client, fetch(address) + "; echo exit $?"))
                    .as("%s connects to %s", client, address)
                    .contains("exit 143");
        }
    }
}
