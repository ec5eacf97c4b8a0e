package io.moorage.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.apache.mesos.v1.Protos.FrameworkID;
import org.apache.mesos.v1.Protos.TaskState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A framework on mesos-rxjava-client 0.2.0, which knows nothing of Moorage. */
@Tag("system")
class RxJavaClientTest {
    private LocalCluster up;

    @BeforeEach
    void start() throws IOException {
        up = new LocalCluster().start("--runtime", "process", "--resources", "cpus:2;mem:256;disk:1000");
    }

    @AfterEach
    void end() throws IOException, InterruptedException {
        up.close();
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldHearHowItsTasksEnd() {
        try (var framework = new RxFramework(URI.create(up.url() + "/api/v1/scheduler"), Optional.empty())) {
            // when
            framework.launch("good", "true");
            framework.launch("bad", "exit 3");

            // then
            framework.awaitStatus("good", TaskState.TASK_FINISHED);
            var failed = framework.awaitStatus("bad", TaskState.TASK_FAILED);
            assertThat(failed.getMessage()).contains("3");
            framework.tearDown();
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldFindItsTasksAfterEverythingElseDied() throws Exception {
        // given
        FrameworkID id;
        try (var framework = new RxFramework(URI.create(up.url() + "/api/v1/scheduler"), Optional.empty())) {
            id = framework.id();
            framework.launch("long", "exec sleep 600");
            framework.awaitStatus("long", TaskState.TASK_RUNNING);

            // when
            up.kill();
            up.startAgain();
        }

        // then
        try (var again = new RxFramework(URI.create(up.url() + "/api/v1/scheduler"), Optional.of(id))) {
            assertThat(again.id()).isEqualTo(id);
            again.reconcileUntil("long", TaskState.TASK_RUNNING);
            again.kill("long");
            again.awaitStatus("long", TaskState.TASK_KILLED);
            again.tearDown();
        }
    }
}
