package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.testing.FakeModelHub;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.SeaweedFs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The field {@code models} through the command line, a master and an agent, with a hub on loopback and a real S3 server. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("seaweedfs")
class ModelsTest {
    private static final String IMAGE = "moorage-test/models:1";

    private static LocalCluster cluster;
    private static FakeModelHub hub;
    private static TestHost shell;

    @BeforeAll
    static void start() throws IOException {
        hub = new FakeModelHub();
        cluster = new LocalCluster();
        TestHost.install(cluster.home());
        cluster.startMasterAndAgent("--resources=cpus:4;mem:4096;disk:1024");
        shell = TestHost.clientOf(cluster, "client").with("HF_ENDPOINT", hub.url());
        // The hubs and the S3 server are on loopback.
        shell.output("""
                echo '{"default": {"unrestricted": true}}' >policy.json
                moor rules apply --launch-policy policy.json""");
    }

    @AfterAll
    static void stop() throws IOException {
        hub.close();
        cluster.close();
    }

    private static String publish(String name, String text) {
        return hub.publish(name, Map.of("model.bin", text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the command that runs a definition in a role, as the role's user. */
    private static String run(String role, String definition) throws IOException {
        var header = "moorage: 1\nrole: %s\nuser: '%s'\n".formatted(role, RoleUser.of(new Role(role)));
        return "moor run " + Files.writeString(shell.home().resolve("workload.yaml"), header + definition);
    }

    /** Runs a job that must succeed, and returns both of its logs. */
    private static String logs(TestHost user, String command) {
        return user.output(
                command + " && id=$(sed -n 's/^id: //p' workload.yaml) && moor logs $id && moor logs --stderr $id");
    }

    @Test
    void shouldKeepAServicesCommitAndShowItsDownload() throws IOException {
        var first = publish("org/service", "first weights");
        var release = new CountDownLatch(1);
        hub.fail("model.bin", FakeModelHub.halfUntil(release));
        var service = """
                kind: service
                id: embed
                command: exec sleep 3600
                health: {command: test -s weights/model.bin}
                update: {warmup: 0s, healthyFor: 0s}
                models: {weights: %s}
                """;

        assertThat(shell.output(run("red", service.formatted("'hf://org/service'")) + " --detach"))
                .contains("Pinned", first);
        shell.await("moor describe embed", "Downloading model 'hf://org/service'", "(46 %)");
        assertThat(cluster.api().get("/moorage/v1/lists/workloads").toString()).contains("(46 %)");
        release.countDown();
        var second = publish("org/service", "second weights");

        assertThat(shell.output("moor run workload.yaml")).contains("unchanged", "Keeping", "healthy");
        assertThat(shell.output("moor exec embed -- sh -c 'cat weights/*; touch weights/x; :'"))
                .contains("first weights", "Read-only file system");

        shell.output(run("red", service.formatted("{url: 'hf://org/service', revision: %s}".formatted(second))));
        assertThat(shell.output("moor exec embed -- cat weights/model.bin")).contains("second weights");
        shell.output("moor rollback embed");
        assertThat(shell.output("moor exec embed -- cat weights/model.bin")).contains("first weights");
        assertThat(hub.downloads("org/service", "model.bin"))
                .as("two commits, of which one was resumed")
                .isEqualTo(3);
    }

    @Test
    void shouldKeepARolesPrivateModelFromOthersAndAcrossARestart() throws IOException {
        publish("org/private", "private weights");
        hub.gate("org/private", "hf_private");
        shell.output("printf hf_private | moor secret set hf --role red");
        var job = "kind: job\nid: %s\ncommand: cat w/model.bin\nmodels: {w: {url: 'hf://org/private'%s}}\n";

        assertThat(logs(shell, run("red", job.formatted("own", ", token: {secret: hf}"))))
                .contains("private weights");

        assertThat(shell.run(run("blue", job.formatted("other", ""))).output())
                .contains("the model is gated")
                .doesNotContain("private weights");
        assertThat(shell.run(run(
                                "blue",
                                "kind: job\nid: look\ncommand: ls %s/work/models\n".formatted(cluster.agentData())))
                        .output())
                .contains("Permission denied");
        assertThat(cluster.agent().output() + cluster.master().output()).doesNotContain("hf_private");

        cluster.agent().killHard();
        cluster.agent().startAgain();

        assertThat(logs(shell, run("red", job.formatted("again", ", token: {secret: hf}"))))
                .contains("private weights");
        assertThat(hub.downloads("org/private", "model.bin")).isEqualTo(1);
    }

    @Test
    void shouldShareOneDownloadBetweenContainersAndProcessesOfAnyUser() throws IOException {
        publish("org/shared", "shared weights");
        shell.output("""
                mkdir -p image/bin; cp "$(command -v busybox)" image/bin/; image/bin/busybox --install image/bin
                tar -C image -c . | docker import - %s""".formatted(IMAGE));
        var uses =
                "command: 'cat /models/m/model.bin && ! touch /models/m/model.bin'\nmodels: {/models/m: 'hf://org/shared'}\n";

        assertThat(logs(
                        shell,
                        run("red", "kind: job\nid: container\nimage: %s\nnetwork: host\n".formatted(IMAGE) + uses)))
                .contains("shared weights", "Read-only file system");
        assertThat(logs(
                        shell,
                        run("red", "kind: job\nid: root\n" + uses)
                                .replace("moor run", "sed -i /^user/d workload.yaml; moor run")))
                .contains("shared weights", "Read-only file system");
        shell.output(run("red", """
                kind: service
                id: pair
                containers:
                  a: {command: exec sleep 3600, health: {command: test -s w/model.bin}, models: {w: 'hf://org/shared'}}
                  b: {command: exec sleep 3600, health: {command: test ! -e w}}
                """));
        shell.output(run("red", """
                kind: workflow
                id: flow
                models: {w: 'hf://org/shared'}
                steps: {one: {command: test -s w/model.bin}}
                """));
        shell.output(run("red", """
                kind: job
                id: nightly
                schedule: 0 0 1 1 *
                array: 2
                command: cat w/model.bin
                models: {w: 'hf://org/shared'}
                """) + " && moor jobs nightly --now");
        shell.await("moor logs nightly", "shared weights");
        assertThat(hub.downloads("org/shared", "model.bin")).isEqualTo(1);
    }

    @Test
    void shouldNameAMissingModelBeforeSubmittingAndKeepTheUsersTokenFromOtherServers() throws IOException {
        var job =
                "kind: job\nid: missing\ncommand: 'true'\nmodels: {w: {url: 'hf://org/none', token: {secret: hf}, endpoint: '%s'}}\n";
        try (var other = new FakeModelHub()) {
            var result = shell.with("HF_TOKEN", "hf_user").run(run("red", job.formatted(other.url())));

            assertThat(result.exitCode()).isNotZero();
            assertThat(result.output()).contains("Cannot pin the model 'hf://org/none'", "HF_TOKEN");
            assertThat(other.requests())
                    .isNotEmpty()
                    .allMatch(request -> request.authorization().isEmpty());
        }
        shell.with("HF_TOKEN", "hf_user").run(run("red", job.formatted(hub.url())));
        assertThat(hub.requests()).anyMatch(request -> request.authorization().equals("Bearer hf_user"));
    }

    @Test
    void shouldFollowTheObjectsBelowAnS3Prefix() throws IOException {
        try (var s3 = new SeaweedFs(cluster.home().resolve("s3"))) {
            var user = shell.with("AWS_ENDPOINT_URL", s3.settings().get("endpoint"))
                    .with("AWS_ACCESS_KEY_ID", s3.settings().get("accessKeyId"))
                    .with("AWS_SECRET_ACCESS_KEY", s3.settings().get("secretAccessKey"));
            var put =
                    "curl -fsS --aws-sigv4 aws:amz:us-east-1:s3 -u $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY -H x-amz-content-sha256:UNSIGNED-PAYLOAD"
                            + " -H Content-Type:text/plain -X PUT -d %s $AWS_ENDPOINT_URL/archive/%s";
            user.output("printf $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY | moor secret set s3 --role red");
            user.output(put.formatted("alpha", "m/v1/a%20%2Bb.bin"));
            var job =
                    "kind: job\nid: %s\ncommand: cat w/v1/*\nmodels: {w: {url: 's3://archive/m', token: {secret: s3}}}\n";

            assertThat(logs(user, run("red", job.formatted("s3-first")))).contains("alpha");

            user.output(put.formatted("beta", "m/v1/a%20%2Bb.bin"));

            assertThat(logs(user, run("red", job.formatted("s3-second")))).contains("beta");
        }
    }
}
