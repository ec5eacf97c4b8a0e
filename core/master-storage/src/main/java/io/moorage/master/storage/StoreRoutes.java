package io.moorage.master.storage;

import io.moorage.engine.state.Sight;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.master.storecopy.StoreCopies;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.stores.StoreRecord;
import io.moorage.master.stores.StoreThreads;
import io.moorage.protocol.api.LossRequest;
import io.moorage.protocol.api.StoreApi;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Optional;

/** The routes that show the state of the store, and accept another one. */
public record StoreRoutes(StoreReplacement replacement, StoreCopies copies, StoreThreads threads, StoreArea area)
        implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.handle(
                StoreApi.GET_STORE_STATUS,
                call -> call.respond(status(call.sight().equals(Sight.ALL))));
        routes.handle(
                StoreApi.ACCEPT_STORE,
                call -> threads.submit(
                                area,
                                () -> replacement.accept(
                                        LossRequest.names(call.body().lose())))
                        .onSuccess(call::respond)
                        .onFailure(error -> fail(call.context(), error)));
    }

    /** Only operators get here, so the cause may name the location. */
    private static void fail(RoutingContext context, Throwable error) {
        if (error instanceof StoreReplacement.UnconfirmedException unconfirmed) {
            Answers.json(
                    context,
                    409,
                    new PendingTickets.Unconfirmed(String.valueOf(error.getMessage()), unconfirmed.losses));
        } else if (error instanceof IOException) {
            Answers.refuse(
                    context,
                    409,
                    error instanceof FileSystemException ? error.toString() : String.valueOf(error.getMessage()));
        } else {
            context.fail(error);
        }
    }

    private StoreApi.StoreStatus status(boolean operator) {
        var stores = replacement.stores();
        var location = stores.main
                .record()
                .map(StoreRecord::directory)
                .filter(directory -> !directory.isEmpty())
                .orElse(stores.main.site().location());
        return operator && stores.exists()
                ? new StoreApi.StoreStatus(
                        Optional.of(location), copies.isLocal(), stores.problem(), copies.copy(), copies.problem())
                : new StoreApi.StoreStatus(
                        Optional.empty(), false, Optional.empty(), Optional.empty(), Optional.empty());
    }
}
