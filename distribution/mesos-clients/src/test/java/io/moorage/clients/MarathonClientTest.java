package io.moorage.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.util.List;
import mesosphere.marathon.client.Marathon;
import mesosphere.marathon.client.MarathonClient;
import mesosphere.marathon.client.MarathonException;
import mesosphere.marathon.client.model.v2.App;
import mesosphere.marathon.client.model.v2.Group;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mesosphere's marathon-client 0.6.3, which knows nothing of Moorage. */
@Tag("system")
class MarathonClientTest {
    private static LocalCluster up;
    private static Marathon marathon;

    @BeforeAll
    static void start() throws IOException {
        up = new LocalCluster().start("--runtime", "process", "--resources", "cpus:2;mem:256;disk:1000");
        marathon = MarathonClient.getInstance(up.url());
    }

    @AfterAll
    static void end() throws IOException, InterruptedException {
        up.close();
    }

    private static App app(String id) {
        var app = new App();
        app.setId(id);
        app.setCmd("sleep 1000");
        app.setCpus(0.1);
        app.setMem(8.0);
        app.setInstances(1);
        return app;
    }

    /** As its users do: until no deployment is open, which each of them waits for by asking. */
    private static void awaitDeployments() {
        Await.until("all deployments have finished", marathon::getDeployments, List::isEmpty);
    }

    private static int running(String id) throws MarathonException {
        return marathon.getApp(id).getApp().getTasksRunning();
    }

    @Test
    void shouldRunScaleReplaceAndDeleteAnApp() throws MarathonException {
        // given
        marathon.createApp(app("/web"));
        awaitDeployments();
        assertThat(running("/web")).isEqualTo(1);
        // when
        var change = new App();
        change.setInstances(2);
        marathon.updateApp("web", change, false);
        awaitDeployments();
        // then
        assertThat(running("/web")).isEqualTo(2);
        // when
        var before = marathon.getAppTasks("web").getTasks().iterator().next().getId();
        marathon.restartApp("web", false);
        awaitDeployments();
        // then
        assertThat(marathon.getAppTasks("web").getTasks())
                .hasSize(2)
                .noneMatch(task -> task.getId().equals(before));
        // when
        marathon.deleteApp("web");
        // then
        assertThatThrownBy(() -> marathon.getApp("web"))
                .isInstanceOfSatisfying(
                        MarathonException.class, e -> assertThat(e.getStatus()).isEqualTo(404));
    }

    @Test
    void shouldMakeAGroupAndTakeItsDeploymentBack() throws MarathonException {
        // given
        var group = new Group();
        group.setId("/shop");
        group.setApps(List.of(app("front"), app("back")));
        // when
        marathon.createGroup(group);
        awaitDeployments();
        // then
        assertThat(running("/shop/front")).isEqualTo(1);
        assertThat(marathon.getGroup("shop").getApps()).hasSize(2);
        // when
        var tooLarge = new App();
        tooLarge.setCpus(1000.0);
        var deployment = marathon.updateApp("shop/front", tooLarge, false).getDeploymentId();
        marathon.cancelDeploymentAndRollback(deployment);
        awaitDeployments();
        // then
        assertThat(marathon.getApp("shop/front").getApp().getCpus()).isEqualTo(0.1);
        // when
        marathon.deleteGroup("shop", false);
        // then
        assertThat(marathon.getGroup("/").getApps())
                .noneMatch(app -> app.getId().startsWith("/shop"));
    }
}
