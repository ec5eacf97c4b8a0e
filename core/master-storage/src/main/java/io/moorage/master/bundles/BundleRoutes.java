package io.moorage.master.bundles;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import io.moorage.endpoints.BoundedBody;
import io.moorage.master.files.FileRoutes;
import io.moorage.master.files.TaskFileSource;
import io.moorage.master.files.TaskFileStream;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.RequestThreads;
import io.moorage.master.server.Routes;
import io.moorage.master.stores.Grant;
import io.moorage.master.stores.StoreGate;
import io.moorage.master.stores.StoreThreads;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.BundleApi;
import io.moorage.protocol.api.WorkloadApi;
import io.moorage.protocol.json.RecordWriter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The routes that upload, list, compare and remove bundles, and compare definitions with theirs. None returns their content. */
public final class BundleRoutes implements Feature {

    /** Each holds a part in memory, or a thread. */
    private static final int REQUESTS_PER_CALLER_MAX = 16;

    /** Such a file is held in memory. */
    private static final int TASK_FILE_BYTES_MAX = 16 << 20;

    /** Each holds two definitions in memory. */
    private static final int COMPARISONS_MAX = 8;

    private final RequestThreads comparisons = new RequestThreads("comparisons", COMPARISONS_MAX);
    private final Map<String, Integer> requests = new ConcurrentHashMap<>();
    private final MasterContext master;
    private final Bundles bundles;
    private final StoreGate gate;
    private final TaskFileSource files;
    private final ArchiveUploads archives;

    public BundleRoutes(
            MasterContext master, Bundles bundles, ArchiveUploads archives, StoreGate gate, TaskFileSource files) {
        this.archives = archives;
        this.files = files;
        this.gate = gate;
        this.master = master;
        this.bundles = bundles;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(BundleApi.GET_BUNDLE_LIMITS, call -> {
            call.respond(new BundleApi.BundleLimits(
                    bundles.config().bundleBytesMax(),
                    bundles.config().quotaBytes(),
                    master.authority().requester(call.caller()).defaultRole().value(),
                    Optional.of(System.getProperty("os.arch"))));
        });
        routes.handle(BundleApi.LIST_BUNDLES, call -> {
            if (bundles.hasNone()) {
                call.respond(new BundleApi.BundleList(
                        List.of(), List.of(), bundles.config().quotaBytes()));
                return;
            }
            count(call.context());
            respond(call.context(), catalog -> catalog.list(role -> bundles.sees(call.caller(), role)));
        });
        routes.handle(BundleApi.COMPARE_BUNDLES, this::compare);
        routes.handle(WorkloadApi.COMPARE_DEFINITIONS, this::compareDefinitions);
        routes.handle(BundleApi.GET_BUILT_IMAGE, this::findBuilt);
        routes.handle(BundleApi.PUT_BUILT_IMAGE, this::recordBuilt);
        routes.handle(BundleApi.CREATE_BUNDLE, this::create);
        routes.handle(BundleApi.CREATE_BUNDLE_FROM_TASK, this::createFromTask);
        routes.add(BundleApi.PUT_BUNDLE_PART, this::putPart);
        routes.handle(BundleApi.REMOVE_BUNDLE, call -> {
            boolean force = call.context().queryParam("force").contains("true");
            if (bundles.hasNone()) {
                throw BundleCatalog.missing(call.parameter("id"));
            }
            count(call.context());
            respond(call.context(), catalog -> {
                catalog.remove(call.parameter("id"), force, role -> bundles.mayWrite(call.caller(), role));
                return new Empty();
            });
        });
    }

    /** Only a caller who could run a task with the bundles, and so read them, learns the names of their files. */
    private void compare(Call<Empty, BundleApi.BundleChanges> call) {
        var from = call.query("from").orElse("");
        var to = call.query("to").orElse("");
        if (bundles.hasNone()) {
            throw BundleCatalog.missing(from);
        }
        count(call.context());
        respond(call.context(), catalog -> catalog.compare(from, to, role -> bundles.mayWrite(call.caller(), role)));
    }

    private void compareDefinitions(Call<WorkloadApi.Comparison, WorkloadApi.Differences> call) {
        comparisons
                .run(master.vertx().getOrCreateContext(), call.caller(), () -> {
                    var comparison = DefinitionComparison.of(call.body());
                    var changed = changedFiles(call, comparison)
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join();
                    return Answers.encode(RecordWriter.write(comparison.describe(changed)));
                })
                .onSuccess(body -> Answers.send(call.context().response(), 200, body))
                .onFailure(call.context()::fail);
    }

    /** The fields are still worth showing while the store is unusable. */
    private Future<Map<String, ChangedFiles>> changedFiles(Call<?, ?> call, DefinitionComparison comparison) {
        if (comparison.uploads().isEmpty() || bundles.hasNone()) {
            return Future.succeededFuture(Map.of());
        }
        return bundles.submit(catalog -> comparison.files(catalog, role -> bundles.mayWrite(call.caller(), role)))
                .otherwise(Map.of());
    }

    private void create(Call<BundleApi.BundleParts, BundleApi.BundleUpload> call) {
        var grant = authorize(call.context());
        var account = new BundleCatalog.Account(grant.role(), grant::sharesQuotaWith);
        var manifest = new BundleManifest(
                account.role(),
                call.body().parts().stream()
                        .map(part -> new BundleManifest.Part(part.sha256(), part.size()))
                        .toList());
        var id = manifest.id();
        AuditLog.asked(call.context(), JsonObject.of("role", account.role().value(), "bundle", id));
        count(call.context());
        respond(
                call.context(),
                catalog -> new BundleApi.BundleUpload(
                        id,
                        account.role().value(),
                        bundles.create(catalog, account, manifest).stream()
                                .map(BundleManifest.Part::sha256)
                                .toList()));
    }

    private void createFromTask(Call<BundleApi.TaskFile, BundleApi.BundleUpload> call) {
        var grant = authorize(call.context());
        var file = call.body();
        if (!BundleEntry.isInside(file.path()) || file.path().length() > BundleEntry.PATH_BYTES_MAX) {
            throw new HttpException(400, "'path' must name a file in the sandbox, such as 'out/result.txt'.");
        }
        var name = file.path().substring(file.path().lastIndexOf('/') + 1);
        if (BundleEntry.isReserved(name)) {
            throw new HttpException(400, "A bundle cannot have a file named '%s'.".formatted(name));
        }
        var task = new TaskKey(new FrameworkId(file.frameworkId()), new TaskId(file.taskId()));
        AuditLog.asked(call.context(), JsonObject.of("role", grant.role().value(), "task", file.taskId()));
        count(call.context());
        files.openFinished(call.caller(), task, file.agentId().map(AgentId::new), file.path())
                .onFailure(error -> FileRoutes.refuse(call.context(), error))
                .onSuccess(content -> (file.unpack().orElse(false)
                                ? archives.unpack(grant, content)
                                : bundles.submit(catalog -> storeFile(catalog, grant, name, content)))
                        .map(id -> new BundleApi.BundleUpload(id, grant.role().value(), List.of()))
                        .onSuccess(body -> Answers.json(call.context(), 200, body))
                        .onFailure(error -> StoreThreads.fail(call.context(), error)));
    }

    private static String storeFile(BundleCatalog catalog, Grant grant, String name, TaskFileStream file)
            throws IOException {
        if (file.size() > TASK_FILE_BYTES_MAX) {
            throw new HttpException(
                    413, "'%s' has %d bytes (limit %d).".formatted(name, file.size(), TASK_FILE_BYTES_MAX));
        }
        var content = file.readAllBytes();
        var writer = new BundleWriter(catalog, new BundleCatalog.Account(grant.role(), grant::sharesQuotaWith));
        try {
            writer.begin(new BundleEntry(BundleEntry.Type.FILE, name, content.length));
            writer.write(content);
            return writer.finish();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void findBuilt(Call<Empty, BundleApi.BuiltImage> call) {
        var key = call.query("key").filter(BundleManifest::isDigest);
        var role =
                call.query("role").map(Role::new).orElseGet(master.authority().requester(call.caller())::defaultRole);
        if (key.isEmpty() || bundles.hasNone() || !bundles.sees(call.caller(), role)) {
            call.respond(new BundleApi.BuiltImage(Optional.empty()));
            return;
        }
        count(call.context());
        respond(
                call.context(),
                catalog -> new BundleApi.BuiltImage(
                        catalog.findBuilt(role, key.get()).map(id -> new StoredImage(id).name())));
    }

    private void recordBuilt(Call<BundleApi.BuiltImage, Empty> call) {
        var role = authorize(call.context()).role();
        var key = call.query("key").filter(BundleManifest::isDigest);
        var image = call.body().image().flatMap(StoredImage::parse);
        if (key.isEmpty() || image.isEmpty()) {
            throw new HttpException(
                    400, "A build needs a SHA-256 in 'key', and the name of a stored image in 'image'.");
        }
        count(call.context());
        respond(call.context(), catalog -> {
            catalog.recordBuilt(role, key.get(), image.get().bundleId());
            return new Empty();
        });
    }

    private void putPart(RoutingContext context) {
        var grant = authorize(context);
        var name = Bundles.PARTS + context.pathParam("sha256");
        count(context);
        if (context.request().headers().contains("content-length")) {
            gate.write(context, grant, name);
            return;
        }
        BoundedBody.readBytes(
                master.vertx(),
                context.request(),
                BundleManifest.PART_BYTES_MAX,
                content -> respond(context, catalog -> {
                    bundles.write(grant, name, content.length(), new ByteArrayInputStream(content.getBytes()));
                    return new Empty();
                }));
    }

    private Grant authorize(RoutingContext context) {
        return bundles.authorizeUpload(
                Caller.of(context),
                context.queryParam("role").stream().findFirst().map(Role::new));
    }

    /** Counts the request until it ends, or rejects it. */
    private void count(RoutingContext context) {
        var caller = Caller.of(context).principal().orElse("");
        int active = requests.merge(caller, 1, Integer::sum);
        context.addEndHandler(
                ended -> requests.computeIfPresent(caller, (same, count) -> count == 1 ? null : count - 1));
        if (active > REQUESTS_PER_CALLER_MAX) {
            throw new HttpException(
                    503, "Too many requests for bundles at once (limit %d).".formatted(REQUESTS_PER_CALLER_MAX));
        }
    }

    private void respond(RoutingContext context, Bundles.Work<? extends Record> work) {
        bundles.submit(work)
                .onSuccess(body -> Answers.json(context, 200, body))
                .onFailure(error -> StoreThreads.fail(context, error));
    }
}
