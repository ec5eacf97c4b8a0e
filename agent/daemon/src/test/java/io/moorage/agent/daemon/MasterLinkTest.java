package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocketBase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterLinkTest {
    @Test
    void shouldSplitLargeStatusBatchesAndFailOnlyAnOversizedResponse(@TempDir Path data) throws Exception {
        var payload = "x".repeat(1 << 20);
        var updates =
                IntStream.range(0, 17).mapToObj(i -> update("t" + i, payload)).toList();
        var listener = new Opening(new CompletableFuture<>());
        var vertx = Vertx.vertx();
        try (var master = new FakeMaster();
                var link = new MasterLink(
                        vertx,
                        new KnownMasters(List.of(master.address()), data),
                        Duration.ofMinutes(5),
                        new Random(1),
                        Optional.empty(),
                        listener)) {
            link.start();
            long id = listener.linkId().get(1, TimeUnit.MINUTES);

            link.send(id, new ToMaster.StatusUpdates(updates));
            link.send(id, new ToMaster.FileContent(7, 0, 0, Blob.of(new byte[LinkProtocol.FRAME_BYTES_MAX]), ""));

            var received =
                    new ArrayList<>(master.hear(ToMaster.StatusUpdates.class).updates());
            received.addAll(master.hear(ToMaster.StatusUpdates.class).updates());
            assertThat(received.equals(updates)).isTrue();
            assertThat(master.hear(ToMaster.FileContent.class).error())
                    .contains("Cannot send FileContent", "limit 16777216");
            assertThat(master.closes).isEmpty();
        } finally {
            vertx.close();
        }
    }

    private static ToMaster.StatusUpdate update(String id, String message) {
        var status = new TaskStatus(
                new TaskId(id),
                TaskState.TASK_RUNNING,
                StatusSource.EXECUTOR,
                Optional.empty(),
                message,
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return new ToMaster.StatusUpdate(new FrameworkId("f"), status, status.state());
    }

    private record Opening(CompletableFuture<Long> linkId) implements MasterLink.Listener {
        @Override
        public void opened(long id) {
            linkId.complete(id);
        }

        @Override
        public void closed(long id) {}

        @Override
        public void refused(String message) {}

        @Override
        public boolean said(long id, Epoch epoch, ToAgent message) {
            return true;
        }

        @Override
        public void asked(ToAgent message, Consumer<ToMaster> answer) {}

        @Override
        public void forward(WebSocketBase socket, ToAgent.OpenPort port) {}

        @Override
        public void exec(WebSocketBase socket, ToAgent.OpenExec exec) {}
    }
}
