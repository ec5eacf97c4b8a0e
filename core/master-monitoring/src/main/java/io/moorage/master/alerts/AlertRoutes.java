package io.moorage.master.alerts;

import io.moorage.engine.command.plugins.StoredAlerts;
import io.moorage.engine.state.Sight;
import io.moorage.master.outbound.OperatorWebhook;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.AlertApi;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The state of alerts, and the test alert. */
public record AlertRoutes(Alerts alerts) implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.read(AlertApi.GET_ALERTS, this::status);
        routes.handle(
                AlertApi.TEST_ALERTS,
                call -> call.master()
                        .vertx()
                        .executeBlocking(this::test, false)
                        .onSuccess(call::respond)
                        .onFailure(call.context()::fail));
    }

    private AlertApi.AlertStatus status(Call<?, ?> call) {
        var webhook = alerts.webhook();
        if (webhook.isEmpty() || !call.sight().equals(Sight.ALL)) {
            return new AlertApi.AlertStatus(
                    webhook.isPresent(), Optional.empty(), List.of(), 0, Optional.empty(), Optional.empty());
        }
        var state = AlertState.decode(StoredAlerts.read(call.state().decided()));
        return new AlertApi.AlertStatus(
                true,
                webhook.map(OperatorWebhook::toString),
                state.open(),
                state.queue().size(),
                state.deliveredAt(),
                alerts.error());
    }

    private AlertApi.AlertTest test() {
        var error = alerts.webhook()
                .map(webhook -> webhook.post(alerts.body().test(Instant.now())))
                .orElse(Optional.of("The cluster has no webhook. Run 'moor settings set alert-webhook=URL'."));
        return new AlertApi.AlertTest(error.isEmpty(), error);
    }
}
