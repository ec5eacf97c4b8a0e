package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The use of one instance at a time by a request or connection. Call it only on the client's event loop. */
interface Lease {
    /**
     * Moves on to the next instance. One of the callbacks runs, at once or later on the loop, unless the lease is released
     * first.
     */
    void next(Executor loop, Consumer<Service.Backend> use, Consumer<Rejection> giveUp);

    /** Makes all requests avoid the current instance for a while. */
    void failed();

    /** Keeps further attempts from a service's last instance, because the request may have crashed the current one. */
    void spareLastInstance();

    /** Notes that the instance has accepted a TCP connection. */
    default void connected() {}

    /** Adds the proxy's own headers to the response of the current instance. */
    default void addHeaders(HttpHeaders response) {}

    /** Ends the lease. It may be called several times. */
    void release();
}
