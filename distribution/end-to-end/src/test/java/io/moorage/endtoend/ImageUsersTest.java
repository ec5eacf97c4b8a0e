package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.StockImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A team from {@code moor team add} runs images that start as root and switch users, on one host with TLS. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("nginx")
@Tag("postgres")
class ImageUsersTest {
    private static final String AS_POSTGRES = "/usr/bin/setpriv --reuid=999 --regid=999 --clear-groups";

    private static BuildHost site;
    private static TestHost host;
    private static TestHost team;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        site = new BuildHost(home);
        host = site.host;
        host.output(StockImages.nginx("nginx:test"));
        host.output(StockImages.postgres("postgres:test"));
        host.output("moor cluster init; echo '{\"protect_services\": {}}' >policy.json");
        site.up("--cluster-secret .moor/cluster.secret --launch-policy policy.json");
        host.output("moor token create operator --admin --save && moor plugin install firewall --data data");
        team = host.with(
                "MOOR_TOKEN",
                host.output("moor team add shop 2>&1 | sed -n 's/.*--token //p'")
                        .strip());
    }

    @AfterAll
    static void stop() throws Exception {
        site.stop();
    }

    @ParameterizedTest
    @CsvSource({"db, 'size: 200MiB'", "named, 'size: 200MiB, name: orders'"})
    void shouldKeepADatabaseWhoseUserReadsItsSecretsAndFiles(String id, String volume) throws IOException {
        team.output("printf hidden | moor secret set password");
        var service = """
        kind: service
        id: %s
        image: postgres:test
        mem: %dMiB
        port: 5432
        health: {command: pg_isready}
        volumes: {/var/lib/postgresql/data: {%s}}
        files: {/run/password: {secret: password}, conf/note: plain}
        """;
        team.output(run(service.formatted(id, 256, volume)));
        team.output("moor exec " + id + " -- psql -c 'create table t as select 4711'");
        team.output(run(service.formatted(id, 300, volume)));

        assertThat(team.output(
                        "moor exec %s -- %s sh -ec 'cd $MESOS_SANDBOX; touch new conf/new; cat /run/password conf/note; psql -Atc \"table t\"'"
                                .formatted(id, AS_POSTGRES)))
                .contains("hiddenplain4711");
        assertThat(team.output("moor logs --stderr " + id)).contains("ready to accept connections");
        assertClosed("postmaster.pid");
    }

    @Test
    void shouldServeWhatAContainerOfAnotherUserWrote() throws IOException {
        team.output(run("""
        kind: service
        id: web
        image: nginx:test
        volumes: {/usr/share/nginx/html: {shared: pages}}
        containers:
          page: {kind: init, user: '70', command: 'id -u >/usr/share/nginx/html/page.txt'}
          nginx: {port: 80, health: {path: /page.txt}}
        """));

        assertThat(host.output("find data -name page.txt -exec cat {} +")).isEqualTo("70\n");
        assertClosed("page.txt");
    }

    @Test
    void shouldPassPrivateOutputsBetweenUsers() throws IOException {
        team.output(run("""
        kind: workflow
        id: steps
        image: nginx:test
        steps:
          make: {command: 'cd $MESOS_SANDBOX; umask 077; id -un >who', outputs: [who]}
          use: {user: nginx, after: make, command: 'cd $MESOS_SANDBOX; echo $(id -un) read $(cat $(find . -name who)) >seen'}
        """));

        host.await("find data -name seen -exec cat {} +", "nginx read root");
    }

    @Test
    void shouldReachAServiceWithoutPortsByNameFromACommandWithItsImagesUser() throws IOException {
        team.output(run("kind: service\nid: bare\nimage: nginx:test\nhealth: {command: 'wget -O- 127.0.0.1'}\n"));

        assertThat(
                        team.output(
                                "moor batch run --cpus 0.1 --image nginx:test --image-user -- sh -c 'id; wget -O- bare.moorage'"))
                .contains("uid=0", "Welcome to nginx");
        assertThat(team.output("moor describe bare")).contains("bare.moorage");
        assertThat(team.run("moor batch run --image-user -- id").output()).contains("needs --image");
    }

    @Test
    void shouldRejectRootOnTheHostsNetwork() throws IOException {
        var result = team.run(run("kind: job\nid: bad\nimage: nginx:test\nuser: root\nnetwork: host\n"));

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains("rule 'image_users'", "a network other than 'own'");
    }

    /** Not even a host account with the ID of the image's user finds the file. */
    private static void assertClosed(String name) {
        assertThat(host.output("find $PWD/data -name " + name).lines())
                .isNotEmpty()
                .allSatisfy(file -> assertThat(
                                host.run(AS_POSTGRES + " cat " + file).output())
                        .contains("Permission denied"));
    }

    private static String run(String definition) throws IOException {
        return "moor run " + Files.writeString(host.home().resolve("workload.yaml"), "moorage: 1\n" + definition);
    }
}
