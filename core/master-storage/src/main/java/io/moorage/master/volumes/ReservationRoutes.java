package io.moorage.master.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.moorage.api.AgentId;
import io.moorage.api.Resource;
import io.moorage.api.ResourceOperation;
import io.moorage.api.ResourceOperation.Create;
import io.moorage.api.ResourceOperation.Destroy;
import io.moorage.api.ResourceOperation.Grow;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.ResourceOperation.Shrink;
import io.moorage.api.ResourceOperation.Unreserve;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.codec.ResourceJsonReader;
import io.moorage.engine.command.Command;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.VolumeApi;
import io.moorage.wire.scheduler.OperationAccess;
import java.util.List;

/** Reserves resources on an agent, and creates, resizes and destroys volumes in them. */
public final class ReservationRoutes implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.handle(
                VolumeApi.RESERVE,
                call -> convert(call, new Reserve(read(call.body().resources()))));
        routes.handle(
                VolumeApi.UNRESERVE,
                call -> convert(call, new Unreserve(read(call.body().resources()))));
        routes.handle(
                VolumeApi.CREATE_VOLUMES,
                call -> convert(call, new Create(read(call.body().volumes()))));
        routes.handle(
                VolumeApi.DESTROY_VOLUMES,
                call -> convert(call, new Destroy(read(call.body().volumes()))));
        routes.handle(VolumeApi.GROW_VOLUME, call -> {
            var request = call.body();
            submit(call, new Grow(volume(request.volume()), mib("addition", request.addition())));
        });
        routes.handle(VolumeApi.SHRINK_VOLUME, call -> {
            var request = call.body();
            submit(call, new Shrink(volume(request.volume()), mib("subtraction", request.subtraction())));
        });
    }

    /** Submits the operation in the name of the caller's principal. */
    private static void convert(Call<?, ?> call, ResourceOperation operation) {
        var permissions = call.master().authority().permissions(call.caller());
        var named = OperationAccess.by(permissions.principal(), operation);
        OperationAccess.wrongPrincipal(named, permissions).ifPresent(wrong -> {
            throw new IllegalArgumentException(wrong + ".");
        });
        submit(call, named);
    }

    private static void submit(Call<?, ?> call, ResourceOperation operation) {
        call.submit(ticket -> new Command.ConvertResources(ticket, new AgentId(call.parameter("agentId")), operation));
    }

    private static Resources read(List<JsonNode> resources) {
        return ResourceJsonReader.read(
                JsonNodeFactory.instance.arrayNode().addAll(resources).toString());
    }

    private static Resource volume(JsonNode volume) {
        if (!volume.isObject()) {
            throw new IllegalArgumentException("'volume' must be %s.".formatted(VolumeApi.VOLUME));
        }
        return read(List.of(volume)).special().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'volume' has no volume."));
    }

    private static Scalar mib(String field, double amount) {
        if (amount <= 0) {
            throw new IllegalArgumentException("'%s' must be %s.".formatted(field, VolumeApi.MIB));
        }
        return Scalar.of(amount);
    }
}
