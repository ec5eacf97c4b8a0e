package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a service does, whichever syntax it was written in. */
class OneBehaviorTest extends FormatScenario {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotCountAPreemptionAsAFailure(boolean imported) {
        if (imported) {
            send("POST", "/v2/apps", "{'id':'/web','cmd':'serve'}", 201);
        } else {
            run("'command':'serve'", 201);
        }
        pass(3);

        host.evict(running().getFirst(), TaskState.TASK_FAILED);
        pass(1);
        assertThat(host.get("/v2/apps/web").at("/app/lastTaskFailure/state").asText())
                .isEqualTo("TASK_KILLED");

        host.update(running().getFirst(), TaskState.TASK_FAILED);
        assertThat(host.get("/v2/apps/web").at("/app/lastTaskFailure/state").asText())
                .isEqualTo("TASK_FAILED");
    }

    @Test
    void shouldKeepAnAddressListInAConversionThatLosesAnotherLabel() {
        var labels = "'HAPROXY_0_BACKEND_NETWORK_ALLOWED_ACL':'10.0.0.0/8','HAPROXY_0_STICKY':'maybe'";
        send("POST", "/v2/apps", "{'id':'/web','cmd':'serve','labels':{%s}}".formatted(labels), 201);

        assertThat(stored().at("/proxy/allow").toString()).contains("10.0.0.0/8");
    }
}
