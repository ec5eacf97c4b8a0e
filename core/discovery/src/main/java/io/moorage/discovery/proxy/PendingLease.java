package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The lease of a request whose password is being checked. */
final class PendingLease implements Lease {
    private final CompletableFuture<Logins.Admitted> checked;
    private Optional<Lease> lease = Optional.empty();
    private boolean released;

    PendingLease(CompletableFuture<Logins.Admitted> checked) {
        this.checked = checked;
    }

    @Override
    public void next(Executor loop, Consumer<Service.Backend> use, Consumer<Rejection> giveUp) {
        if (lease.isPresent()) {
            lease.get().next(loop, use, giveUp);
            return;
        }
        var unused = checked.whenComplete((admitted, error) -> loop.execute(() -> {
            if (released) {
                return;
            }
            try {
                if (error != null) {
                    throw new Rejection(500, "The password cannot be checked.");
                }
                lease = Optional.of(admitted.lease());
                next(loop, use, giveUp);
            } catch (Rejection rejection) {
                giveUp.accept(rejection);
            }
        }));
    }

    @Override
    public void failed() {
        lease.ifPresent(Lease::failed);
    }

    @Override
    public void spareLastInstance() {
        lease.ifPresent(Lease::spareLastInstance);
    }

    @Override
    public void addHeaders(HttpHeaders response) {
        lease.ifPresent(own -> own.addHeaders(response));
    }

    @Override
    public void release() {
        released = true;
        lease.ifPresent(Lease::release);
    }
}
