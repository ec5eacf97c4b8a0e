package io.moorage.master.checkpoints;

import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.server.SharedSlots;
import io.moorage.master.stores.StoreThreads;
import io.moorage.master.transfers.RequestBytes;
import io.moorage.master.transfers.ResponseBytes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.StoreApi;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;

/** The routes through which the tasks of engines reach their checkpoints. */
public final class CheckpointRoutes implements Feature {
    /** Each holds one of the store's threads, which all tenants share. */
    private static final int TRANSFERS_MAX = 100;

    private final SharedSlots transfers = new SharedSlots(new SharedLimit(TRANSFERS_MAX, "requests for checkpoints"));
    private final MasterContext master;
    private final CheckpointArea area;
    private final StoreThreads threads;

    public CheckpointRoutes(MasterContext master, CheckpointArea area, StoreThreads threads) {
        this.master = master;
        this.area = area;
        this.threads = threads;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(StoreApi.LIST_CHECKPOINT_FILES, this::list);
        routes.add(StoreApi.READ_CHECKPOINT_FILE, this::read);
        routes.add(StoreApi.WRITE_CHECKPOINT_FILE, this::write);
        routes.handle(StoreApi.DELETE_CHECKPOINT_FILE, call -> {
            var directory = authorize(call.context());
            submit(directory, () -> {
                        area.catalog().delete(directory, call.parameter("fileName"));
                        return new Empty();
                    })
                    .onSuccess(call::respond)
                    .onFailure(error -> StoreThreads.fail(call.context(), error));
        });
    }

    /** Checkpoints hold a job's data, so reading them needs the same right as changing the job. */
    private CheckpointDirectory authorize(RoutingContext context) {
        var caller = Caller.of(context);
        var role = new Role(Objects.requireNonNullElse(context.request().getParam("role"), ""));
        var authority = master.authority();
        boolean allowed = caller.scope().equals(Optional.of(TokenScope.ENGINE))
                ? caller.roles().contains(role)
                : authority.requester(caller).owns(role)
                        && authority.sight(caller).role(role)
                        && PluginDeclarations.of(
                                        master.loop().published().state().decided())
                                .plugins()
                                .stream()
                                .filter(declared ->
                                        !declared.traits().taskRoutes().isEmpty())
                                .allMatch(declared -> authority.mayUse(caller, declared.plugin(), false));
        if (!allowed || !master.gate().mayChange(caller)) {
            throw new HttpException(
                    403,
                    "You cannot use the checkpoints of role '%s'. %s"
                            .formatted(role.value(), caller.writeDenialAdvice()));
        }
        if (caller.scope().isPresent() || caller.principal().isEmpty()) {
            AuditLog.omit(context); // An engine sends thousands of requests.
        }
        return new CheckpointDirectory(role, context.pathParam("directory"));
    }

    private <T> Future<T> submit(CheckpointDirectory directory, Callable<T> work) {
        return transfers.run(directory.tenant(), () -> threads.submit(area, work));
    }

    private void list(Call<Empty, StoreApi.CheckpointFiles> call) {
        var directory = authorize(call.context());
        var prefix = call.query("prefix").orElse("");
        submit(
                        directory,
                        () -> new StoreApi.CheckpointFiles(area.catalog().list(directory).entrySet().stream()
                                .filter(file -> file.getKey().startsWith(prefix))
                                .sorted(Map.Entry.comparingByKey())
                                .map(file -> new StoreApi.CheckpointFile(file.getKey(), file.getValue()))
                                .toList()))
                .onSuccess(call::respond)
                .onFailure(error -> StoreThreads.fail(call.context(), error));
    }

    private void read(RoutingContext context) {
        var directory = authorize(context);
        var file = context.pathParam("fileName");
        var offset = context.request().getParam("offset", "0");
        if (!offset.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("'offset' must be a non-negative integer.");
        }
        submit(directory, () -> {
                    ResponseBytes.copy(
                            context.request(),
                            OptionalLong.empty(),
                            area.catalog().read(directory, file, Long.parseLong(offset)));
                    return file;
                })
                .onFailure(error -> StoreThreads.fail(
                        context,
                        error instanceof NoSuchFileException
                                ? new HttpException(404, "The file does not exist.")
                                : error));
    }

    private void write(RoutingContext context) {
        var directory = authorize(context);
        var file = context.pathParam("fileName");
        var body = new RequestBytes(context.request());
        submit(directory, () -> {
                    area.requireRoom(body.length());
                    area.catalog().write(directory, file, body.length(), body);
                    return new Empty();
                })
                .onComplete(result -> {
                    if (body.isBroken()) {
                        body.close();
                        return;
                    }
                    body.discard();
                    if (result.succeeded()) {
                        Answers.json(context, 200, result.result());
                    } else {
                        StoreThreads.fail(context, result.cause());
                    }
                });
    }
}
