package io.moorage.master.stores;

import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.server.SharedSlots;
import io.moorage.master.transfers.RequestBytes;
import io.moorage.master.transfers.ResponseBytes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.StoreApi;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The routes through which agents and clients reach the store, whose credentials only masters have. */
public final class StoreGate implements Feature {
    /** Each holds a thread. */
    private static final int UPLOADS_MAX = 100;

    private static final String BEARER = "Bearer ";

    private final SharedSlots uploads = new SharedSlots(new SharedLimit(UPLOADS_MAX, "uploads"));
    private final MasterContext master;
    private final Grants grants;
    private final StoreThreads threads;
    private final List<StoreArea> areas;

    public StoreGate(MasterContext master, Grants grants, StoreThreads threads, List<StoreArea> areas) {
        this.master = master;
        this.grants = grants;
        this.threads = threads;
        this.areas = areas;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(StoreApi.LIST_STORE_AREAS, this::list);
        routes.handle(StoreApi.CREATE_STORE_GRANT, call -> {
            var grant = area(call.body().area())
                    .authorizeUpload(call.caller(), call.body().role().map(Role::new));
            call.respond(grants.issue(grant));
        });
        routes.add(StoreApi.READ_STORE_OBJECT, context -> read(context, grant(context, false)));
        routes.add(StoreApi.WRITE_STORE_OBJECT, context -> {
            var grant = grant(context, true);
            AuditLog.omit(context); // The grant has its line.
            write(context, grant, context.pathParam("*"));
        });
    }

    private void list(Call<Empty, StoreApi.StoreAreaList> call) {
        var requester = master.authority().requester(call.caller());
        var sight = master.authority().sight(call.caller());
        var uses = areas.stream()
                .map(area -> threads.submit(area, () -> area.usage(role -> requester.owns(role) && sight.role(role))))
                .toList();
        Future.all(uses)
                .onSuccess(all -> call.respond(new StoreApi.StoreAreaList(
                        uses.stream().flatMap(use -> use.result().stream()).toList())))
                .onFailure(error -> StoreThreads.fail(call.context(), error));
    }

    private StoreArea.Open area(String name) {
        return areas.stream()
                .filter(area -> area.name().equals(name) && area instanceof StoreArea.Open)
                .map(StoreArea.Open.class::cast)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "The store has no area '%.60s' that accepts uploads.".formatted(name)));
    }

    private Grant grant(RoutingContext context, boolean write) {
        return Optional.ofNullable(context.request().getHeader("authorization"))
                .filter(header -> header.startsWith(BEARER))
                .flatMap(header -> grants.verify(header.substring(BEARER.length())))
                .filter(grant -> grant.write() == write)
                .orElseThrow(() -> new HttpException(
                        403,
                        "The request has no valid grant to %s this area of the store. Grants expire after %d minutes."
                                .formatted(write ? "write to" : "read", Grants.LIFETIME.toMinutes())));
    }

    /** Stores the request's body as an object, and responds. */
    public void write(RoutingContext context, Grant grant, String name) {
        var area = area(grant.area());
        var tenant = grant.tenant().orElse(grant.role());
        var body = new RequestBytes(context.request());
        Future<Empty> written = uploads.run(
                tenant.value(),
                () -> threads.submit(area, () -> {
                    area.write(grant, name, body.length(), body);
                    return new Empty();
                }));
        written.onComplete(result -> {
            if (body.isBroken()) {
                body.close();
            } else if (result.succeeded()) {
                body.discard();
                Answers.json(context, 200, result.result());
            } else {
                body.discard();
                StoreThreads.fail(context, result.cause());
            }
        });
    }

    private void read(RoutingContext context, Grant grant) {
        var area = area(grant.area());
        var key = area.key(grant.role(), context.pathParam("*"));
        var offset = context.request().getParam("offset", "0");
        if (!offset.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("'offset' must be a non-negative integer.");
        }
        threads.submit(area, () -> {
                    ResponseBytes.copy(
                            context.request(),
                            OptionalLong.empty(),
                            new ObjectStream(area.store(), key, Long.parseLong(offset), Long.MAX_VALUE));
                    return key;
                })
                .onFailure(error -> StoreThreads.fail(
                        context,
                        error instanceof NoSuchFileException
                                ? new HttpException(404, "The object does not exist.")
                                : error));
    }
}
