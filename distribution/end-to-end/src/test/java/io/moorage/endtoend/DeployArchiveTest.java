package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Installations;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team deploys directories with curl and the Python client, over TLS and through a standby. */
@Tag("gate")
@Tag("root")
@Tag("hosts")
@Tag("python")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeployArchiveTest {
    private static final String LEADER = CabledHosts.MASTER + ":5050";
    private static final String STANDBY = CabledHosts.address(0) + ":5050";
    private static final String FUNCTIONS = """
            api() { curl -sS -H "Authorization: Bearer $MOOR_TOKEN" "${@:2}" "$MOOR_MASTER/moorage/v1/workloads/application/$1"; }
            put() { api "$1" -H 'Content-Type: application/x-tar' -w '%{http_code}' -T "$2"; }
            project() {
              mkdir -p $1/deploy $1/code; echo 'echo "$TAG $(ls -A | grep -v moorage | xargs)"; exec sleep 600' >$1/code/run.sh
              printf 'moorage: 1\\nkind: service\\nid: %s\\nmem: %s\\nworkdir: ../code\\ncommand: sh run.sh\\nenv: {TAG: "${var.TAG}"}\\n' $1 $2 >$1/deploy/web.yaml
            }
            """;

    private final List<MoorProcess> servers = new ArrayList<>();
    private Path directory;
    private CabledHosts hosts;
    private TestHost admin;
    private TestHost team;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
        directory = temporary;
        hosts = new CabledHosts("standby");
        TestHost.install(directory);
        Installations.link(directory.resolve("linked"));
        var root =
                hosts.shell("root", "master", CabledHosts.MASTER, directory).with("MOOR_MASTER", "https://" + LEADER);
        var standby = hosts.shell("standby", "standby", CabledHosts.address(0), directory);
        // The agent is installed where no task's user can enter, as in root's home.
        root.output("chmod 700 .; cp -rL ../linked own; moor cluster init; moor cluster authority >../authority.pem");
        var secret = " --cluster-secret ../root/.moor/cluster.secret";
        servers.add(root.start("master", "moor master --http " + LEADER + secret));
        servers.add(root.start(
                "agent",
                "own/moor agent --runtime process --resources 'cpus:4;mem:4096' --master %s --ip %s"
                                .formatted(LEADER, root.address())
                        + secret));
        servers.add(standby.start("master", "moor master --http %s --join %s".formatted(STANDBY, LEADER) + secret));
        root.await("cat master.log", "listening");
        standby.await("cat master.log", "listening");
        root.output("moor token create admin --admin --save; moor masters add " + STANDBY);
        root.await("moor agents --output json", "hostname");
        admin = client("admin", root.output("moor token create operator --admin 2>/dev/null"));
        team = client("team", root.output("moor token create ann --role red 2>/dev/null"));
    }

    private TestHost client(String name, String token) throws Exception {
        var authority = directory.resolve("authority.pem").toString();
        return hosts.shell(name, "master", CabledHosts.MASTER, directory)
                .with("MOOR_MASTER", "https://" + STANDBY)
                .with("MOOR_TOKEN", token.strip())
                .with("MOOR_CA_FILE", authority)
                .with("CURL_CA_BUNDLE", authority)
                .with("PYTHONDONTWRITEBYTECODE", "1")
                .with("PYTHONPATH", AuthorShell.ROOT + "/distribution/python/src");
    }

    @AfterAll
    void stop() throws Exception {
        servers.forEach(MoorProcess::killHard);
        Keepers.endBelow(directory);
        hosts.close();
    }

    @Test
    void shouldGiveATaskWithATokenTheAgentsCommandLine() {
        assertThat(team.output("""
                        echo '{moorage: 1, kind: job, id: own, token: read, command: "id -u; $MOORAGE_CLI ps"}' >own.yaml
                        moor run own.yaml >/dev/null; moor logs own""")).contains("own").doesNotStartWith("0\n");
    }

    @Test
    void shouldPrintARequestThatCanBeSentLater() {
        var output = team.output(FUNCTIONS + """
                project later 32MiB; moor run later/deploy --source later --var TAG=é --print-request >request.json
                api later -o /dev/null -w '%{http_code} '
                curl -sS -H "Authorization: Bearer $MOOR_TOKEN" -T request.json $MOOR_MASTER/moorage/v1/workloads/application""");

        assertThat(output).contains("404 ", "submission");
        team.await("moor logs /later", "é run.sh");
    }

    @Test
    void shouldRejectABadArchiveAndAnotherTeamsRole() {
        var output = team.output(FUNCTIONS + """
                mkdir bad; ln -s ../.. bad/up; head -c 20M /dev/urandom >bad/data; tar -cf bad.tar -C bad up data
                put bad bad.tar; put 'bad?role=blue' bad.tar; put 'bad?id=other' bad.tar
                tar -c -C bad data | put 'bad?colour=red' -; tar -c -C bad data | put 'bad?path=../other' -""");

        assertThat(output)
                .containsSubsequence("the link 'up' leads out", "400", "bundles in role 'blue'", "403")
                .containsSubsequence("403", "parameter 'id'", "400", "colour", "422", "'path' must be inside", "422");
    }

    @Test
    void shouldDeployWithCurlAndReportAMistakeWithItsLine() {
        assertThat(team.output(FUNCTIONS + """
                        project shop 32MiB; tar -czf shop.tar.gz -C shop .
                        put 'shop?path=deploy&prune=true&variables.TAG=1.4;$(id)' shop.tar.gz""")).endsWith("201");
        assertThat(awaitEnd(team, "shop", 1)).contains("SUCCEEDED");
        team.await("moor logs /shop", "1.4;$(id) run.sh");

        team.output(FUNCTIONS + "project shop lots; tar -c -C shop . | put 'shop?path=deploy&variables.TAG=2' -");
        assertThat(awaitEnd(team, "shop", 2)).contains("FAILED", "deploy/web.yaml, line 4");

        team.output(FUNCTIONS + """
                project shop 32MiB; mv shop/deploy/web.yaml shop/deploy/web.yaml.old; sed 's/id: shop/id: new/' shop/deploy/*.old >shop/deploy/new.yaml
                tar -c -C shop . | put 'shop?path=deploy&prune=true&variables.TAG=3' -; rm shop/deploy/*; project shop 32MiB""");
        assertThat(awaitEnd(team, "shop", 3)).contains("FAILED", "Cannot prune", "web.yaml.old");

        team.output(FUNCTIONS + "echo 'a: [' >>shop/deploy/web.yaml; tar -c -C shop . | put 'shop?path=deploy' -");
        assertThat(awaitEnd(team, "shop", 4))
                .contains("FAILED", "deploy/web.yaml")
                .containsIgnoringCase("line ");
    }

    @Test
    void shouldLimitTheDefinitionsOfAnArchive() {
        team.output(FUNCTIONS + """
                mkdir large; text=$(printf 'é%.0s' $(seq 1500))
                for i in $(seq 100); do echo "{moorage: 1, kind: job, id: j$i, command: env, env: {A: $text}}" >large/$i.yaml; done
                tar -cz -C large . | put large -""");

        assertThat(awaitEnd(team, "large", 1)).contains("FAILED", "exceed 800 KiB");
    }

    @Test
    void shouldKeepTheRightsOfAnAdministrator() {
        admin.output(FUNCTIONS + """
                project site 32MiB
                printf 'user: root\\nvolumes: {data: {name: pages, size: 8MiB}}\\n' >>site/deploy/web.yaml
                tar -c -C site . | put 'site?path=deploy/web.yaml&variables.TAG=1' -""");

        assertThat(awaitEnd(admin, "site", 1)).contains("SUCCEEDED");
    }

    @Test
    void shouldReadADirectoryWithOnlyAComposeFileAsAProject() {
        team.output(FUNCTIONS + """
                mkdir stack; printf 'services:\\n  web:\\n    image: "web:${TAG}"\\n' >stack/compose.yaml
                tar -c -C stack . | put 'stack?variables.TAG=7' -""");

        // This agent has no Docker, so the service only waits.
        team.await("moor describe /stack/web", "web:7");
    }

    @Test
    void shouldDeployPromoteAndRollBackWithThePythonClient() {
        var output = team.output(FUNCTIONS + """
                project blog 32MiB; touch blog/code/.env
                python3 -W ignore - <<'END'
                import moorage
                client = moorage.Client()
                client.deploy("blog", path="deploy", variables={"TAG": 1}).wait(120)
                client.deploy("blog", path="deploy", variables={"TAG": 2}, env="staging", expire="1d").wait(120)
                print("promoted", client.application("blog/staging").promote(to="blog").wait(120).cause)
                print("back", client.application("blog").rollback().wait(120).cause)
                print([release.number for release in client.application("blog").history()])
                try:
                    client.deploy("blog", path="absent").wait(120)
                except moorage.ReleaseFailedError as error:
                    print(error)
                END""");

        assertThat(output)
                .containsSubsequence("promoted PROMOTION", "back ROLLBACK", "[3, 2, 1]", "Release 4", "absent");
        assertThat(team.await("moor logs /blog-staging", "2 run.sh")).doesNotContain(".env");
    }

    private static String awaitEnd(TestHost client, String id, int release) {
        return client.await(FUNCTIONS + """
                api %s | python3 -c 'import json, sys
                print([one for one in json.load(sys.stdin)["status"]["releases"] if one["number"] == %d and one["endedAt"]])'""".formatted(id, release), "endedAt");
    }
}
