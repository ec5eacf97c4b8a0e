package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.testkit.kind.KindContract;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EngineContractTest extends KindContract {
    private final EngineHost engines = new EngineHost();

    @Override
    protected SimulatedResponse request(String method, String pathAndQuery, String body) {
        var response = engines.host.requestExactly(method, pathAndQuery, body);
        return new SimulatedResponse(response.status(), response.body().toUtf8());
    }

    @Override
    protected void advance() {
        engines.host.advance(Duration.ofSeconds(1));
        engines.converge();
    }

    @Override
    protected void failOver() {
        engines.host.restart();
    }

    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "engine", "id": "c", "env": {"MODE": "one"},
                 "template": {"name": "toy", "cpus": 0.5, "command": "serve",
                   "components": {"head": {}, "worker": {"instances": 2, "scalable": true}}}}""";
    }

    @Override
    protected String changedDefinition() {
        return definition().replace("\"one\"", "\"two\"");
    }

    @Test
    void shouldHoldBackAnUpdateUntilItIsResumed() {
        create();
        act("pause", "");
        request("PUT", EngineHost.PATH, changedDefinition());
        advance();
        assertThat(engines.env("head-0")).containsEntry("MODE", "one");
        assertThat(engines.env("worker-0")).containsEntry("MODE", "one");

        act("resume", "");
        advance();
        advance();
        assertThat(engines.host.live())
                .map(task -> task.info().command().environment().get("MODE"))
                .containsExactly("two", "two", "two");
    }

    @Test
    void shouldKeepTheNumberOfWorkersInARollback() {
        create();
        request("PUT", EngineHost.PATH, changedDefinition());
        engines.scale(3, "");

        assertThat(act("rollback", "").status()).isEqualTo(200);

        assertThat(engines.field("/definition/env/MODE")).isEqualTo("one");
        assertThat(engines.field("/desired")).isEqualTo("4");
    }
}
