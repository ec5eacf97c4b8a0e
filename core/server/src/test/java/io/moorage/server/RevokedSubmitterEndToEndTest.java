package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskToken;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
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

    @AutoClose
    private final LocalCluster up = new LocalCluster("marathon-like", "batch");

    RevokedSubmitterEndToEndTest() throws IOException {}

    @Test
    void shouldEndTheTokensOfSomeonesTasksAndOfWhatTheyStarted() throws Exception {
        // given
        up.start("--authenticate", "--resources", "cpus:8;mem:4096;disk:1024");
        TokenHolder.create(up, "cleanup --admin --save");
        var ann = TokenHolder.create(up, "ann --admin");
        var bob = TokenHolder.create(up, "bob --admin");
        var service = run(ann, "service", "first");
        var job = run(ann, "job", "second");
        var child = run(service, "job", "third");
        var ofBob = run(bob, "service", "fourth");

        // when one token ends, as at a logout, then tasks are not affected
        var id = bob.json("/moorage/v1/tokens").path("tokens").valueStream()
                .filter(token -> token.path("principal").asText().equals("ann"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();
        assertThat(bob.moor("token", "revoke", "--", id).exitCode()).isZero();
        assertThat(ann.send(READ)).startsWith("401");
        assertThat(service.send(READ)).startsWith("200");

        // when
        var revoked = bob.moor("token", "revoke", "ann");

        // then
        assertThat(revoked.output()).contains("first", "second", "third").doesNotContain("fourth");
        var later = run(TokenHolder.create(up, "ann --admin"), "job", "fifth");
        for (var task : List.of(service, job, child)) {
            assertThat(task.send(READ)).startsWith("401");
        }
        assertThat(ofBob.send(READ)).startsWith("200");
        assertThat(later.send(READ)).startsWith("200");
    }

    /** Returns the holder of the new task's token. */
    private TokenHolder run(TokenHolder submitter, String kind, String id) throws IOException {
        var file = Files.writeString(
                up.home().resolve(id + ".yaml"),
                "{moorage: 1, kind: %s, id: %s, role: red, token: write, stopTimeout: 1s, command: sleep 600}"
                        .formatted(kind, id));
        var result = submitter.moor("run", "--detach", file.toString());
        assertThat(result.exitCode()).as(result.errors()).isZero();
        var token = Await.retryingOn(NoSuchElementException.class, UncheckedIOException.class)
                .untilPresent(
                        "a token in " + id,
                        () -> Optional.of(up.sandbox(id).resolve(TaskToken.DIRECTORY + "/token"))
                                .filter(Files::exists));
        return new TokenHolder(up, Files.readString(token));
    }
}
