package io.moorage.master.checkpoints;

import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.identity.TokenHoldingTask;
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
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;

/** The routes through which tasks reach their files in the store. */
public final class CheckpointRoutes implements Feature {
    /** Each holds one of the store's threads, which all tenants share. */
    private static final int TRANSFERS_MAX = 100;

    private static final Duration SOURCE_LIFETIME = Duration.ofDays(1);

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
            change(call, directory, catalog -> catalog.delete(directory, call.parameter("fileName")));
        });
        routes.handle(StoreApi.LIST_STORE_DIRECTORIES, this::listDirectories);
        routes.handle(StoreApi.SET_DIRECTORY_SOURCE, this::setSource);
        routes.handle(StoreApi.DELETE_STORE_DIRECTORY, call -> {
            var directory = authorize(call.context());
            change(call, directory, catalog -> catalog.deleteAll(directory));
        });
    }

    private CheckpointDirectory authorize(RoutingContext context) {
        var caller = Caller.of(context);
        var role = Optional.ofNullable(context.request().getParam("role"))
                .map(Role::new)
                .orElse(caller.roles().size() == 1 ? caller.roles().getFirst() : Role.DEFAULT);
        if (caller.scope().isPresent() || caller.principal().isEmpty()) {
            AuditLog.omit(context); // A task sends thousands of requests.
        }
        return authorize(caller, role, context.pathParam("directory"));
    }

    /** Checkpoints hold a job's data, so reading them needs the same right as changing the job. */
    private CheckpointDirectory authorize(Caller caller, Role role, String name) {
        boolean inRole = isEngine(caller) ? caller.roles().contains(role) : owns(caller, role);
        if (!inRole || !master.gate().mayChange(caller) || !mayUse(caller, new CheckpointDirectory(role, name))) {
            throw new HttpException(
                    403,
                    "You cannot use the checkpoints of role '%s' in '%s'. %s"
                            .formatted(role.value(), name, caller.writeDenialAdvice()));
        }
        return new CheckpointDirectory(role, name);
    }

    private boolean mayUse(Caller caller, CheckpointDirectory directory) {
        var state = master.loop().published().state();
        if (isEngine(caller)) {
            return TokenHoldingTask.storeDirectory(caller, state)
                    .map(directory.id()::equals)
                    .orElse(!directory.isNamed());
        }
        return directory.isNamed()
                || PluginDeclarations.of(state.decided()).plugins().stream()
                        .filter(declared -> !declared.traits().taskRoutes().isEmpty())
                        .allMatch(declared -> master.authority().mayUse(caller, declared.plugin(), false));
    }

    private static boolean isEngine(Caller caller) {
        return caller.scope().equals(Optional.of(TokenScope.ENGINE));
    }

    private boolean owns(Caller caller, Role role) {
        return master.authority().requester(caller).owns(role)
                && master.authority().sight(caller).role(role);
    }

    /** Returns the directory that a request reads. Blocks. */
    private CheckpointDirectory toRead(CheckpointDirectory own, boolean source) throws IOException {
        return source
                ? area.catalog()
                        .source(own, Instant.now())
                        .orElseThrow(() -> new HttpException(410, "The directory has no source."))
                : own;
    }

    private void listDirectories(Call<Empty, StoreApi.StoreDirectories> call) {
        var caller = call.caller();
        threads.submit(
                        area,
                        () -> area.isUnused()
                                ? Map.<CheckpointDirectory, Long>of()
                                : area.catalog().sizes())
                .map(sizes -> new StoreApi.StoreDirectories(sizes.entrySet().stream()
                        .filter(entry -> entry.getKey().isNamed()
                                && owns(caller, entry.getKey().role()))
                        .map(entry -> new StoreApi.StoreDirectory(
                                entry.getKey().id(), entry.getKey().role().value(), entry.getValue()))
                        .sorted(Comparator.comparing(StoreApi.StoreDirectory::role)
                                .thenComparing(StoreApi.StoreDirectory::name))
                        .toList()))
                .onSuccess(call::respond)
                .onFailure(error -> StoreThreads.fail(call.context(), error));
    }

    private void setSource(Call<StoreApi.DirectorySource, Empty> call) {
        var directory = authorize(call.context());
        var source = authorize(
                call.caller(), new Role(call.body().role()), call.body().name());
        if (!source.isNamed() || !directory.isNamed() || !Environment.mayCopyVolume(source.role(), directory.role())) {
            throw new HttpException(
                    403,
                    "Cannot start '%s' from '%s': only a workload of the same role, or of one of its team's environments, can."
                            .formatted(directory.id(), source.id()));
        }
        change(call, directory, catalog -> {
            catalog.setSource(
                    directory,
                    new CheckpointCatalog.Source(source, Instant.now().plus(SOURCE_LIFETIME)));
        });
    }

    private void change(Call<?, Empty> call, CheckpointDirectory directory, Change change) {
        submit(directory, () -> {
                    change.apply(area.catalog());
                    return new Empty();
                })
                .onSuccess(call::respond)
                .onFailure(error -> StoreThreads.fail(call.context(), error));
    }

    private interface Change {
        void apply(CheckpointCatalog catalog) throws IOException;
    }

    private <T> Future<T> submit(CheckpointDirectory directory, Callable<T> work) {
        return transfers.run(directory.tenant(), () -> threads.submit(area, work));
    }

    private void list(Call<Empty, StoreApi.CheckpointFiles> call) {
        var directory = authorize(call.context());
        var prefix = call.query("prefix").orElse("");
        boolean source = call.query("source").equals(Optional.of("true"));
        submit(directory, () -> {
                    var read = toRead(directory, source);
                    return new StoreApi.CheckpointFiles(
                            read.id(),
                            area.catalog().list(read).entrySet().stream()
                                    .filter(file -> file.getKey().startsWith(prefix))
                                    .sorted(Map.Entry.comparingByKey())
                                    .map(file -> new StoreApi.CheckpointFile(file.getKey(), file.getValue()))
                                    .toList());
                })
                .onSuccess(call::respond)
                .onFailure(error -> StoreThreads.fail(call.context(), error));
    }

    private void read(RoutingContext context) {
        var directory = authorize(context);
        var file = context.pathParam("fileName");
        var offset = context.request().getParam("offset", "0");
        boolean source = context.request().getParam("source", "").equals("true");
        if (!offset.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("'offset' must be a non-negative integer.");
        }
        submit(directory, () -> {
                    ResponseBytes.copy(
                            context.request(),
                            OptionalLong.empty(),
                            area.catalog().read(toRead(directory, source), file, Long.parseLong(offset)));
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
        boolean replace = !context.request().getParam("replace", "").equals("false");
        var body = new RequestBytes(context.request());
        submit(directory, () -> {
                    area.requireRoom(body.length());
                    if (replace) {
                        area.catalog().write(directory, file, body.length(), body);
                    } else {
                        area.catalog().create(directory, file, body.length(), body);
                    }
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
