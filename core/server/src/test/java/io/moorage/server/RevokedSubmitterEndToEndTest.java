package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskToken;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The tokens of real tasks end when their submitter is revoked. */
@Tag("gate")
@EnabledOnOs(value = OS.LINUX, disabledReason = "process tasks need Linux")
class RevokedSubmitterEndToEndTest {
    private static final String READ = "GET /moorage/v1/masters";
    private static final String TASK = "token: write, stopTimeout: 1s, command: sleep 600";
    private static final String SERVICE = "kind: service, " + TASK;
    private static final String JOB = "kind: job, " + TASK;

    @AutoClose
    private final LocalCluster up = new LocalCluster("marathon-like", "batch", "chronos-like", "engines");

    RevokedSubmitterEndToEndTest() throws IOException {}

    @Test
    void shouldEndTheTokensOfSomeonesTasksAndOfWhatTheyStarted() throws Exception {
        // given
        up.start("--authenticate", "--resources", "cpus:8;mem:4096;disk:1024");
        TokenHolder.create(up, "cleanup --admin --save");
        var ann = TokenHolder.create(up, "ann --admin");
        var bob = TokenHolder.create(up, "bob --admin");
        var service = run(ann, "first", SERVICE);
        var job = run(ann, "second", JOB);
        var child = run(service, "third", JOB);
        var pod = run(ann, "sixth", "kind: service, containers: {main: {%s}}".formatted(TASK));
        var scheduled = run(ann, "seventh", JOB + ", schedule: R1//P1D");
        var engine = run(
                ann,
                "eighth",
                "kind: engine, template: {components: {head: {command: sleep 600}}}, components: {head: {token: write}}");
        var ofBob = run(bob, "fourth", SERVICE);

        // when one token ends, as at a logout, then tasks are not affected
        var id = bob.json("/moorage/v1/tokens")
                .path("tokens")
                .valueStream()
                .filter(token -> token.path("principal").asText().equals("ann"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();
        assertThat(bob.moor("token", "revoke", "--", id).exitCode()).isZero();
        assertThat(ann.send(READ)).startsWith("401");
        for (var task : List.of(service, scheduled, engine)) {
            assertThat(task.send(READ)).startsWith("200");
        }

        // when
        var revoked = bob.moor("token", "revoke", "ann");

        // then
        assertThat(revoked.output())
                .contains("first", "second", "third", "sixth", "seventh", "eighth")
                .doesNotContain("fourth");
        var later = run(TokenHolder.create(up, "ann --admin"), "fifth", JOB);
        for (var task : List.of(service, job, child, pod, scheduled, engine)) {
            assertThat(task.send(READ)).startsWith("401");
        }
        assertThat(ofBob.send(READ)).startsWith("200");
        assertThat(later.send(READ)).startsWith("200");
    }

    /** Returns the holder of the new task's token. */
    private TokenHolder run(TokenHolder submitter, String id, String fields) throws IOException {
        var file = Files.writeString(
                up.home().resolve(id + ".yaml"), "{moorage: 1, id: %s, role: red, %s}".formatted(id, fields));
        var result = submitter.moor("run", "--detach", file.toString());
        assertThat(result.exitCode()).as(result.errors()).isZero();
        var token = Await.retryingOn(UncheckedIOException.class).untilPresent("a token in " + id, () -> {
            try (var files = Files.walk(up.data().resolve("agent"))) {
                return files.filter(path -> path.endsWith(TaskToken.DIRECTORY)
                                && path.toString().contains(id))
                        .map(directory -> directory.resolve("token"))
                        .filter(Files::exists)
                        .findFirst();
            }
        });
        return new TokenHolder(up, Files.readString(token));
    }
}
