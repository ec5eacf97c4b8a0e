package io.moorage.master.snapshots;

import io.moorage.endpoints.restic.RestBackend;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.master.stores.StoreThreads;
import io.moorage.master.stores.UnusableStoreException;
import io.moorage.master.transfers.RequestBytes;
import io.moorage.master.transfers.ResponseBytes;
import io.moorage.master.volumes.named.VolumeLookup;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.StoreApi;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** The routes through which agents and exports reach the repositories of volumes. */
public record SnapshotGate(SnapshotArea area, StoreThreads threads) implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.add(StoreApi.READ_SNAPSHOT_OBJECT, this::serve);
        routes.add(StoreApi.WRITE_SNAPSHOT_OBJECT, this::serve);
        routes.add(StoreApi.DELETE_SNAPSHOT_LOCK, this::serve);
        routes.handle(StoreApi.EXPORT_VOLUME, this::export);
    }

    private void serve(RoutingContext context) {
        var http = context.request();
        var backend = area.use(String.valueOf(http.getHeader("authorization")).replaceFirst("^Bearer ", ""));
        var body = http.method().equals(HttpMethod.POST)
                ? Optional.of(new RequestBytes(http))
                : Optional.<RequestBytes>empty();
        AuditLog.omit(context); // A snapshot has thousands of requests.
        var request = new RestBackend.Request(
                http.method().name(),
                Objects.requireNonNullElse(context.pathParam("*"), ""),
                Optional.ofNullable(http.getHeader("range")),
                body.map(RequestBytes::length).orElse(0L),
                body.isPresent() ? body.get() : InputStream.nullInputStream());
        threads.submit(area, () -> {
                    var response = backend.send(request);
                    if (response.status() >= 400) {
                        throw new HttpException(
                                response.status(), "The object does not exist, or is shorter than the range.");
                    }
                    context.response().setStatusCode(response.status());
                    ResponseBytes.copy(http, response.type(), OptionalLong.of(response.length()), response.body());
                    return response;
                })
                .onComplete(result -> {
                    if (body.filter(RequestBytes::isBroken).isPresent()) {
                        body.orElseThrow().close();
                        return;
                    }
                    body.ifPresent(RequestBytes::discard);
                    if (result.cause() instanceof UnusableStoreException lasting
                            && !context.response().headWritten()) {
                        // An agent repeats a request after a 503.
                        Answers.refuse(context, 507, StoreThreads.messageForTenants(lasting));
                    } else if (result.failed()) {
                        StoreThreads.fail(context, result.cause());
                    }
                });
    }

    private void export(Call<Empty, StoreApi.VolumeExport> call) {
        var authority = call.master().authority();
        var volume = VolumeLookup.find(call);
        var name = volume.name();
        // A caller who may manage a volume can read its data anyway, by mounting a copy.
        var caller = call.caller();
        var needed = new Command.ChangeVolume(new Ticket(0), new VolumeChange.Snapshot(volume.role(), name));
        var denial = authority.refusal(caller, needed);
        if (denial.isPresent()) {
            throw new HttpException(403, denial.get());
        }
        if (volume.destroyedAt().isPresent()) {
            throw new HttpException(
                    409,
                    "Cannot export volume '%s': it is destroyed. Run 'moor volume restore %s' first."
                            .formatted(name, volume.id()));
        }
        var grants = area.grants();
        if (volume.snapshots().isEmpty()) {
            throw new HttpException(
                    409,
                    "Cannot export volume '%s': it has no snapshot. Run 'moor volume snapshot %s' first."
                            .formatted(name, name));
        }
        call.context().response().putHeader("cache-control", "no-store");
        BooleanSupplier authorized = () -> call.master().gate().stillValid(call.context())
                && call.master().authority().refusal(caller, needed).isEmpty();
        threads.submit(area, () -> grants.export(volume, authorized))
                .onSuccess(call::respond)
                .onFailure(error -> StoreThreads.fail(call.context(), error));
    }
}
