package io.moorage.master.bundles;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.bundle.StoredImage;
import io.moorage.engine.command.tasks.BundleAccess;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.stores.Grant;
import io.moorage.master.stores.Grants;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the images that agents have built. They count against the quota of the top-level role. Thread-safe. */
public final class BuiltImages {
    private static final Logger LOG = LoggerFactory.getLogger(BuiltImages.class);
    private static final int UNAVAILABLE = 503;

    private final MasterContext master;
    private final Bundles bundles;
    private final Grants grants;

    public BuiltImages(MasterContext master, Bundles bundles, Grants grants) {
        this.master = master;
        this.bundles = bundles;
        this.grants = grants;
    }

    /** Responds to an agent. The future always succeeds. */
    public Future<ToAgent> store(AgentId requester, ToMaster.StoreImage request) {
        return bundles.<ToAgent>submit(catalog -> {
                    var manifest = BundleManifest.decode(request.manifest().toBytes());
                    var grant = authorize(requester, manifest);
                    var missing = bundles.create(
                            catalog, new BundleCatalog.Account(grant.role(), grant::sharesQuotaWith), manifest);
                    return new ToAgent.MissingParts(
                            request.requestId(),
                            missing.stream().map(Part::sha256).toList(),
                            grants.issue(grant).grant(),
                            "",
                            false);
                })
                .otherwise(error -> failure(request, error));
    }

    private Grant authorize(AgentId requester, BundleManifest manifest) {
        var role = manifest.role();
        if (!StoredImage.isImage(manifest)) {
            throw new HttpException(400, "An agent can store only images.");
        }
        var published = master.loop().published();
        if (!BundleAccess.allowsImageUpload(published.state(), requester, role)) {
            // A new leader may not have published the agent's tasks yet.
            throw new HttpException(
                    published.knowsAllTasks() ? 403 : UNAVAILABLE,
                    "The agent runs no build of role '%s'.".formatted(role.value()));
        }

        return new Grant(bundles.name(), role, Optional.of(new Role(role.value().split("/", 2)[0])), true);
    }

    private static ToAgent failure(ToMaster.StoreImage request, Throwable error) {
        if (error instanceof HttpException || error instanceof IllegalArgumentException) {
            boolean retry = error instanceof HttpException http && http.status() == UNAVAILABLE;
            return new ToAgent.MissingParts(
                    request.requestId(), List.of(), "", String.valueOf(error.getMessage()), retry);
        }
        // The cause can name the store's location, which is not for tenants.
        LOG.warn("Cannot use the store: {}", error.toString());
        return new ToAgent.MissingParts(
                request.requestId(), List.of(), "", "The master cannot use its store. Its log has the cause.", true);
    }
}
