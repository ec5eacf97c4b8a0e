package io.moorage.pools;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.testkit.kind.KindContract;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PoolContractTest extends KindContract {
    private final PoolHost pools = new PoolHost();

    @Override
    protected SimulatedResponse request(String method, String pathAndQuery, String body) {
        var response = pools.host.requestExactly(method, pathAndQuery, body);
        return new SimulatedResponse(response.status(), response.body().toUtf8());
    }

    @Override
    protected void advance() {
        pools.run(2);
    }

    @Override
    protected void failOver() {
        pools.host.restart();
    }

    @Override
    protected String definition() {
        return """
                {"moorage": 1, "kind": "pool", "id": "p", "provider": "fake", "max": 3,
                 "types": {"small": {"cpus": 1, "mem": "1GiB", "pricePerHour": 0.5}}}""";
    }

    @Override
    protected String changedDefinition() {
        return definition().replace("\"max\": 3", "\"max\": 4");
    }

    @Override
    protected Set<String> verbs() {
        return Set.of("pause", "resume", "rollback");
    }

    /** A pool has machines instead of tasks. */
    @Override
    protected void awaitTasks() {
        advance();
    }

    @Test
    void shouldRentNothingWhilePaused() {
        create();
        act("pause", "");
        pools.waiting = 1;
        pools.run(20);
        assertThat(pools.creates).isEmpty();

        act("resume", "");
        pools.run(6);
        assertThat(pools.creates).hasSize(1);
    }

    @Test
    void shouldNotifyWhenTheProviderFails() {
        pools.host.grantNotifications("http://hook.test/");
        var notifying = definition().replace("\"max\"", "\"notify\": \"http://hook.test/\", \"max\"");
        assertThat(request("PUT", PoolHost.PATH, notifying).status()).isEqualTo(201);
        pools.run(6);
        assertThat(pools.host.io().receiveNotifications(200)).isEmpty();

        pools.failCalls(ProviderCall.CreateMachine.class, ProviderException.Kind.REJECTED);
        pools.waiting = 1;
        pools.run(20);

        assertThat(pools.host.io().receiveNotifications(200))
                .map(body -> body.path("event").asText())
                .containsExactly("failure");
    }
}
