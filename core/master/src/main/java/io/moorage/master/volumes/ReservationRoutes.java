package io.moorage.master.volumes;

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
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Visible;
import io.moorage.master.server.Feature;
import io.moorage.master.server.JsonBody;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.VolumeApi;
import io.moorage.wire.scheduler.OperationAccess;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reserves resources on an agent, and creates, resizes and destroys volumes in them. */
public record ReservationRoutes(Vertx vertx, Visible visible, PendingTickets tickets) implements Feature {
    private static final String RESOURCES = "resources";
    private static final String VOLUMES = "volumes";
    private static final String VOLUME = "volume";

    @Override
    public void mount(Routes routes) {
        convert(routes, VolumeApi.RESERVE, RESOURCES, Reserve::new);
        convert(routes, VolumeApi.UNRESERVE, RESOURCES, Unreserve::new);
        convert(routes, VolumeApi.CREATE_VOLUMES, VOLUMES, Create::new);
        convert(routes, VolumeApi.DESTROY_VOLUMES, VOLUMES, Destroy::new);
        resize(routes, VolumeApi.GROW_VOLUME, "addition", Grow::new);
        resize(routes, VolumeApi.SHRINK_VOLUME, "subtraction", Shrink::new);
    }

    private void convert(
            Routes routes, Operation<?, ?> operation, String field, Function<Resources, ResourceOperation> change) {
        routes.add(
                operation,
                context -> JsonBody.read(vertx, context, Set.of(field), body -> {
                    if (!(body.getValue(field) instanceof JsonArray array)) {
                        throw new IllegalArgumentException(
                                "'%s' must be a list of resources in Mesos JSON format.".formatted(field));
                    }
                    var permissions = visible.authority().permissions(Caller.of(context));
                    var named = OperationAccess.by(
                            permissions.principal(), change.apply(ResourceJsonReader.read(array.encode())));
                    OperationAccess.wrongPrincipal(named, permissions).ifPresent(wrong -> {
                        throw new IllegalArgumentException(wrong + ".");
                    });
                    tickets.submit(context, ticket -> new Command.ConvertResources(ticket, id(context), named));
                }));
    }

    /** @param amount the field that says by how many MiB */
    private void resize(
            Routes routes,
            Operation<?, ?> operation,
            String amount,
            BiFunction<Resource, Scalar, ResourceOperation> change) {
        routes.add(
                operation,
                context -> JsonBody.read(vertx, context, Set.of(VOLUME, amount), body -> {
                    if (!(body.getValue(VOLUME) instanceof JsonObject volume)) {
                        throw new IllegalArgumentException(
                                "'%s' must be a disk resource with a volume, in Mesos JSON format.".formatted(VOLUME));
                    }
                    if (!(body.getValue(amount) instanceof Number mib) || !(mib.doubleValue() > 0)) {
                        throw new IllegalArgumentException("'%s' must be a positive number of MiB.".formatted(amount));
                    }
                    var named = change.apply(only(volume), Scalar.of(mib.doubleValue()));
                    tickets.submit(context, ticket -> new Command.ConvertResources(ticket, id(context), named));
                }));
    }

    private static Resource only(JsonObject volume) {
        return ResourceJsonReader.read(new JsonArray().add(volume).encode()).special().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'%s' has no volume.".formatted(VOLUME)));
    }

    private static AgentId id(RoutingContext context) {
        return new AgentId(context.pathParam("agentId"));
    }
}
