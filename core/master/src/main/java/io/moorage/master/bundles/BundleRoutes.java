package io.moorage.master.bundles;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.endpoints.BoundedBody;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.BundleApi;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes that upload, list, compare and remove bundles. None returns their content. */
public final class BundleRoutes implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(BundleRoutes.class);

    /** Each holds a part in memory, or a thread. */
    private static final int REQUESTS_PER_CALLER_MAX = 16;

    private final Map<String, Integer> requests = new ConcurrentHashMap<>();
    private final MasterContext master;
    private final Bundles bundles;

    public BundleRoutes(MasterContext master, Bundles bundles) {
        this.master = master;
        this.bundles = bundles;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(BundleApi.GET_BUNDLE_LIMITS, call -> {
            bundles.requireUsableStore();
            call.respond(new BundleApi.BundleLimits(
                    bundles.config().bundleBytesMax(),
                    bundles.config().quotaBytes(),
                    master.authority().requester(call.caller()).defaultRole().value()));
        });
        routes.handle(BundleApi.LIST_BUNDLES, call -> {
            if (bundles.hasNone()) {
                call.respond(new BundleApi.BundleList(
                        List.of(), List.of(), bundles.config().quotaBytes()));
                return;
            }
            count(call.context());
            respond(call.context(), catalog -> catalog.list(role -> sees(call.caller(), role)));
        });
        routes.handle(BundleApi.COMPARE_BUNDLES, this::compare);
        routes.handle(BundleApi.CREATE_BUNDLE, this::create);
        routes.add(BundleApi.PUT_BUNDLE_PART, this::putPart);
        routes.handle(BundleApi.REMOVE_BUNDLE, call -> {
            boolean force = call.context().queryParam("force").contains("true");
            count(call.context());
            respond(call.context(), catalog -> {
                catalog.remove(call.parameter("id"), force, role -> mayWrite(call.caller(), role));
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
        respond(call.context(), catalog -> catalog.compare(from, to, role -> mayWrite(call.caller(), role)));
    }

    private void create(Call<BundleApi.BundleParts, BundleApi.BundleUpload> call) {
        var account = account(call.context());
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
                        catalog.create(account, manifest).stream()
                                .map(BundleManifest.Part::sha256)
                                .toList()));
    }

    private void putPart(RoutingContext context) {
        var account = account(context);
        var sha256 = context.pathParam("sha256");
        count(context);
        BoundedBody.readBytes(
                master.vertx(),
                context.request(),
                BundleManifest.PART_BYTES_MAX,
                content -> respond(context, catalog -> {
                    catalog.putPart(account, sha256, content.getBytes());
                    return new Empty();
                }));
    }

    /** Authorizes an upload. The roles of a confined token share one quota with their child roles. */
    private BundleCatalog.Account account(RoutingContext context) {
        var caller = Caller.of(context);
        var role = context.queryParam("role").stream()
                .findFirst()
                .map(Role::new)
                .orElseGet(master.authority().requester(caller)::defaultRole);
        if (!mayWrite(caller, role)) {
            throw new HttpException(
                    403,
                    "You cannot store bundles in role '%s'. %s".formatted(role.value(), caller.writeDenialAdvice()));
        }
        bundles.requireUsableStore();
        var tenant = caller.roles().stream().filter(role::within).findFirst();
        return new BundleCatalog.Account(
                role, other -> tenant.map(other::within).orElse(other.equals(role)));
    }

    private boolean sees(Caller caller, Role role) {
        return master.authority().requester(caller).owns(role)
                && master.authority().sight(caller).role(role);
    }

    /** A caller who can submit no workload has no use for a bundle. */
    private boolean mayWrite(Caller caller, Role role) {
        return !caller.readOnly()
                && sees(caller, role)
                && master.loop().published().state().decided().plugins().keySet().stream()
                        .anyMatch(plugin -> master.authority().mayUse(caller, plugin, false));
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
        bundles.submit(work).onSuccess(body -> Answers.json(context, 200, body)).onFailure(error -> {
            if (error instanceof IOException) {
                // The cause can name the store's location, which is not for tenants.
                LOG.warn("Cannot use the store of bundles: {}", error.toString());
                Answers.later(context, "The master cannot use the store of bundles. Its log has the cause.");
            } else {
                context.fail(error);
            }
        });
    }
}
