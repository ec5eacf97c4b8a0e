package io.moorage.agent.daemon.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.AgentOutput;
import io.moorage.api.Blob;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskMailbox;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MailboxFilesTest {
    @TempDir
    Path sandbox;

    @TempDir
    Path host;

    @Test
    void shouldKeepAClosedInboxEmpty() {
        exchange("work", 0);
        assertThat(sandbox.resolve(TaskMailbox.INBOX)).hasContent("work");

        exchange("", 0);
        exchange("more work", 0);

        assertThat(sandbox.resolve(TaskMailbox.INBOX)).isEmptyFile();
    }

    @Test
    void shouldReadALongOutboxInParts() throws IOException {
        Files.writeString(sandbox.resolve(TaskMailbox.OUTBOX), "x".repeat(TaskMailbox.READ_BYTES_MAX) + "end");

        assertThat(exchange("work", 0).data().length()).isEqualTo(TaskMailbox.READ_BYTES_MAX);
        assertThat(exchange("work", TaskMailbox.READ_BYTES_MAX).data().toUtf8()).isEqualTo("end");
    }

    @Test
    void shouldFollowNoLinkOfTheTask() throws IOException {
        var foreign = Files.writeString(host.resolve("foreign"), "secret");
        Files.createSymbolicLink(sandbox.resolve(TaskMailbox.INBOX), foreign);
        Files.createSymbolicLink(sandbox.resolve(TaskMailbox.OUTBOX), foreign);

        var reply = exchange("work", 0);

        assertThat(reply.size()).isEqualTo(-1);
        assertThat(reply.data()).isEqualTo(Blob.EMPTY);
        assertThat(foreign).hasContent("secret");
    }

    private TaskMailbox.Reply exchange(String inbox, long offset) {
        var reply = new CompletableFuture<ToMaster>();
        try (var files = new MailboxFiles(host.resolve("staging"), (link, sent) -> reply.complete(sent))) {
            var task = new ExecutorKey(new FrameworkId("f"), new ExecutorId("t"));
            var request = new TaskMailbox.Request(1, offset, 0, 2, Blob.utf8(inbox));
            files.serve(new AgentOutput.ServeMailbox(1, task, sandbox.toString(), true, "boot", request));
            return TaskMailbox.Reply.decode(((ToMaster.ExecutorMessage) reply.join()).data())
                    .orElseThrow();
        }
    }
}
