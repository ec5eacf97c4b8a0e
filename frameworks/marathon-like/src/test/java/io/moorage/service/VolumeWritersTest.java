package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.api.volume.VolumeClaim;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumeWritersTest extends FormatScenario {
    private static final String DB = "'command':'v1','volumes':{'data':{'name':'orders','size':'1GiB'}}";

    private List<String> claims(String volume) {
        return host.volumes().claims(volume).stream().map(VolumeClaim::workload).toList();
    }

    @Test
    void shouldRejectASecondWriterAlsoInADryRunAndWhileTheFirstHasNoInstance() {
        start(DB);
        run(DB + ",'instances':0", 200);
        pass(30);

        assertThat(send("PUT", KIND + "?dryRun=true", definition("staging", DB), 409)
                        .toString())
                .contains("'service:web' writes to it");
        send("PUT", KIND, definition("staging", DB), 409);
        send("PUT", KIND, definition("report", DB.replace("'size'", "'readOnly':true,'size'")), 201);
    }

    @Test
    void shouldRejectASecondInstanceOnEveryRoute() {
        run(DB + ",'instances':2", 409);
        start(DB);

        assertThat(send("PUT", "/v2/apps/web", "{'instances':2}", 409).toString())
                .contains("allows one writer");
        send("PATCH", KIND + "/web", "{'count':2}", 409);
        run(DB + ",'scale':{'min':1,'max':2,'cpus':'50%'}", 409);
    }

    @Test
    void shouldKeepManyWritersWhenTheFieldIsOmitted() {
        start(DB.replace("'size'", "'writers':'many','size'"));
        run(DB + ",'instances':2", 200);
        send("PUT", KIND, definition("other", DB), 201);
        pass(60);

        assertThat(host.live()).hasSize(3);
    }

    @Test
    void shouldRunServicesOfOneCommandTogetherAfterARestart() {
        start(DB);
        send("PUT", KIND + "?with=service:web", definition("worker", DB), 201);
        host.restart();
        pass(30);

        assertThat(host.live()).hasSize(2);
        assertThat(claims("orders")).containsExactly("service:web", "service:worker");
    }

    @Test
    void shouldStartASuccessorOnlyAfterTheRemovedServiceHasStopped() {
        start(DB);
        send("DELETE", "/v2/apps/web", "", 200);
        send("PUT", KIND, definition("renamed", DB), 201);
        host.offer();

        assertThat(host.tasks()).hasSize(1);
        pass(30);
        assertThat(host.tasks())
                .map(task -> task.state())
                .containsExactly(TaskState.TASK_KILLED, TaskState.TASK_RUNNING);
        assertThat(claims("orders")).containsExactly("service:renamed");
    }

    @Test
    void shouldHoldTheVolumesOfAllInstancesWhileThereIsNone() {
        var own = DB.replace("'size'", "'perInstance':true,'size'");
        run(own + ",'instances':1", 201);
        pass(30);
        assertThat(claims("orders-1")).isEmpty();

        run(own + ",'instances':0", 200);
        assertThat(claims("orders-1")).containsExactly("service:web");
    }

    @Test
    void shouldRejectARollbackToAVolumeThatAnotherServiceNowWrites() {
        start(DB);
        pass(60);
        run(DB.replace("orders", "orders2"), 200);
        pass(60);
        send("PUT", KIND, definition("other", DB), 201);
        pass(30);

        assertThat(send("POST", "/v2/rollback/web", "", 409).toString()).contains("'service:other' writes to it");
    }
}
