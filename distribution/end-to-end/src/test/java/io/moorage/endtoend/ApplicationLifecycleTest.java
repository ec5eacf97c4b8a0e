package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team takes a Flask application through staging, promotion, a bad release, a rollback and removal, under continuous requests. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("uv")
@Tag("restic")
@Tag("postgres")
class ApplicationLifecycleTest {
    private static final String DATABASE = """
            moorage: 1
            kind: service
            id: shop/db
            command: |
              PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):$PATH
              test -f data/pg/PG_VERSION || initdb data/pg -U postgres --pwfile password -E UTF8 || exit
              exec postgres -D data/pg -h $MOORAGE_HOST_IP -p $PORT -k '' --hba_file=$PWD/hba.conf
            volumes: {data: {name: orders, size: 256MiB}}
            port: 5432
            cpus: 0.5
            stopTimeout: 2s
            health: {command: pg_isready -h $MOORAGE_HOST_IP -p $PORT}
            files:
              password: {secret: db-password, generate: true}
              hba.conf: host all all all scram-sha-256
            """;

    private static final String PARTS = """
            - &code
              moorage: 1
              kind: job
              id: shop-migrate
              command: python shop.py migrate
              after: [shop/db]
              workdir: ../src
              python: requirements.txt
              cpus: 0.5
              env: {PASSWORD: {secret: db-password, generate: true}, GREETING: "${var.GREETING}"}
            - {<<: *code, id: shop-nightly, command: python shop.py report, after: [], schedule: "0 3 * * *"}
            - {<<: *code, kind: service, id: shop/worker, command: exec python shop.py work, after: [shop-migrate], stopTimeout: 1s}
            - <<: *code
              kind: service
              id: shop/web
              command: exec python -m flask --app shop run --host 0.0.0.0 --port $PORT
              after: [shop-migrate]
              port: 8080
              health: /
              routes: [shop.test]
              stopTimeout: 1s
            """;

    private static final String CODE = """
            import contextlib, os, sys, time
            import flask, pg8000.native

            VERSION = "v1"
            app = flask.Flask(__name__)

            def sql(text):
                with contextlib.closing(pg8000.native.Connection("postgres", host="db.shop.moorage", password=os.environ["PASSWORD"])) as db:
                    return db.run(text)

            @app.get("/")
            def page():
                return f"{VERSION} {os.environ['GREETING']} orders={sql('select count(*) from orders')[0][0]}"

            @app.post("/")
            def order():
                sql("insert into orders values (1)")
                return page()

            if sys.argv[-1] == "migrate":
                sql("create table if not exists orders (id int)")
            elif sys.argv[-1] == "work":
                assert VERSION != "v3", "no queue"
                time.sleep(9000)
            """;

    private static final String LIVE = "curl -sS -H 'Host: shop.test' %s:8000/".formatted(GATEWAY);
    private static final String STAGING = LIVE.replace("shop.test", "staging.shop.test");
    private static final String RUN = "moor run shop/deploy --source shop ";

    private MultiHostCluster cluster;
    private TestHost team;

    @Test
    void shouldKeepServingAndNeverRestInAMixedState(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        cluster = new MultiHostCluster(directory);
        try {
            cluster.addPolicy("protect_services", "{\"ingress_addresses\": [\"%s\"]}".formatted(GATEWAY));
            cluster.start("--archive " + directory.resolve("store"), "");
            team = cluster.team();
            writeProject();

            assertThat(team.output(RUN + "--var GREETING=live")).contains("Release 1 of application:shop succeeded");
            team.await(LIVE, "v1 live orders=0");
            team.output(LIVE + " -X POST; moor volume snapshot orders");
            team.output("echo \"while :; do %s -w ' %%{http_code}\\n'; sleep 0.05; done\" >load.sh".formatted(LIVE));
            var load = team.start("load", "sh load.sh");
            try {
                testInStagingAndPromote();
                failAReleaseWhileTheClientAndTheLeaderDie();
                assertThat(team.output("moor rollback application:shop")).contains("Jobs and data are not rolled back");
                assertAllRun("v1");
            } finally {
                load.killHard();
            }
            var responses = load.output().lines().toList();
            assertThat(responses.subList(0, responses.size() - 1))
                    .hasSizeGreaterThan(200)
                    .allMatch(line -> line.matches("v[123] live orders=1 200"));

            expireACopyAndRemoveEverything();
        } finally {
            cluster.stop();
        }
    }

    private void writeProject() throws IOException, InterruptedException {
        var project = team.home().resolve("shop");
        Files.writeString(Files.createDirectories(project.resolve("deploy")).resolve("db.yaml"), DATABASE);
        Files.writeString(project.resolve("deploy/code.yaml"), PARTS);
        Files.writeString(Files.createDirectories(project.resolve("src")).resolve("shop.py"), CODE);
        Files.writeString(
                project.resolve("deploy/requirements.txt"), "--no-index\n--find-links wheels\nflask\npg8000\n");
        // The hosts have no route to a package index.
        var pip = new ProcessBuilder("python3", "-m", "pip", "wheel", "-q", "-w", "deploy/wheels", "flask", "pg8000")
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(pip.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(pip.waitFor()).as(output).isZero();
    }

    private void testInStagingAndPromote() {
        team.output("sed -i s/v1/v2/ shop/src/shop.py");
        team.output(RUN + "--env staging --var GREETING=test");
        team.await(STAGING, "v2 test orders=0");
        assertThat(team.output("%1$s -X POST; %1$s -X POST".formatted(STAGING))).endsWith("orders=2");
        assertAllRun("v1");

        var promoted = team.output("moor promote application:shop/staging --to application:shop");

        assertThat(promoted).contains("Release 2 of application:shop succeeded").doesNotContain("Resolving");
        assertAllRun("v2");
    }

    private void failAReleaseWhileTheClientAndTheLeaderDie() throws IOException {
        team.output("sed -i s/v2/v3/ shop/src/shop.py");
        var client = team.start("client", RUN + "--var GREETING=live");
        team.await("moor describe application:shop", "Release 3 is updating");
        client.killHard();
        var leader = cluster.operator().output("moor masters | grep -i leader");
        cluster.restart(cluster.masters().stream()
                .filter(master -> leader.contains(master.address()))
                .findFirst()
                .orElseThrow());

        team.await("moor describe application:shop", "Release 3 was rolled back");

        assertAllRun("v2");
        assertThat(team.output("moor history application:shop"))
                .contains("developer", "rolled back", "service:shop/worker", "batch:shop-migrate");
        assertThat(team.output("moor logs application:shop --stderr --grep 'no queue'"))
                .contains("worker", "AssertionError");
    }

    /** The web service, the worker and the schedule all have the same upload. */
    private void assertAllRun(String version) {
        assertThat(team.output(LIVE)).isEqualTo(version + " live orders=1");
        assertThat(team.output("moor exec shop/worker -- grep ^VERSION shop.py"))
                .contains(version);
        assertThat(team.output("""
                        for part in service/shop/web service/shop/worker cron/shop-nightly; do
                          curl -sSf -H "Authorization: Bearer $MOOR_TOKEN" "$MOOR_MASTER/moorage/v1/workloads/$part?view=definition" |
                            grep -o '"workdir":"[^"]*"' | head -1
                        done""").lines().toList())
                .hasSize(3)
                .satisfies(uploads -> assertThat(uploads.stream().distinct()).hasSize(1));
    }

    private void expireACopyAndRemoveEverything() {
        team.output("mkdir copy; cp shop/deploy/db.yaml copy");
        team.output("moor run copy --source shop --env trial --volumes-from shop --expire 40s");
        assertThat(team.output("moor exec shop/db-trial -- sh -c 'ls data/pg; ! grep -q \"files belonging\" stdout'"))
                .contains("PG_VERSION");
        team.await("sleep 30; moor describe application:shop/trial; moor volume list", "not found");
        assertThat(team.output("moor volume restore orders --role shop/env.shop.trial"))
                .contains("orders");

        team.output("moor rm application:shop/staging; moor rm application:shop");

        assertThat(team.output("moor ps")).doesNotContain("shop");
        assertThat(team.output("moor volume list")).contains("orders");
    }
}
