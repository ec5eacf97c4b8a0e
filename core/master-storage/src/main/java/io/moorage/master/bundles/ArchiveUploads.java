package io.moorage.master.bundles;

import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.SharedSlots;
import io.moorage.master.stores.Grant;
import io.moorage.master.stores.StoreThreads;
import io.moorage.master.transfers.RequestBytes;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores the tar archives of requests and tasks as bundles. */
public final class ArchiveUploads {
    /** Each holds a thread, a part and an index of its entries, which is up to 35 MB. */
    private static final int UPLOADS_MAX = 20;

    private final SharedSlots uploads = new SharedSlots(new SharedLimit(UPLOADS_MAX, "uploads of archives"));
    private final Bundles bundles;

    public ArchiveUploads(Bundles bundles) {
        this.bundles = bundles;
    }

    /** Passes the bundle's ID on, on the request's event loop, or responds with the failure. */
    public void store(RoutingContext context, Role role, Consumer<String> next) {
        var grant = bundles.authorizeUpload(Caller.of(context), Optional.of(role));
        var body = RequestBytes.ofAnyLength(context.request());
        unpack(grant, body).onComplete(result -> {
            if (body.isBroken()) {
                body.close();
                return;
            }
            body.discard();
            if (result.failed()) {
                StoreThreads.fail(context, result.cause());
            } else {
                AuditLog.asked(context, JsonObject.of("role", role.value(), "bundle", result.result()));
                next.accept(result.result());
            }
        });
    }

    /** Returns the ID of the bundle with an archive's content. */
    Future<String> unpack(Grant grant, InputStream archive) {
        var account = new BundleCatalog.Account(grant.role(), grant::sharesQuotaWith);
        long bytesMax = bundles.config().bundleBytesMax();
        return uploads.run(
                SharedLimit.team(grant.role()),
                () -> bundles.submit(
                        catalog -> new TarImport(new BundleWriter(catalog, account), bytesMax).read(archive)));
    }
}
