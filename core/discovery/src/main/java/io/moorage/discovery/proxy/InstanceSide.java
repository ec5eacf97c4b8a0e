package io.moorage.discovery.proxy;

import io.netty.channel.Channel;

/** An HTTP/1 or HTTP/2 connection to an instance, which serves one {@link Exchange} at a time. */
interface InstanceSide {
    /**
     * Begins a request. Returns the channel that takes its HTTP/1.1 parts, and whose reading and writability are its back
     * pressure.
     */
    Channel attach(Exchange user, boolean head);

    /** Returns whether it can take a request. */
    boolean isActive();

    /** Returns whether a failure looks as if the instance had closed the idle connection before the request came. */
    boolean stale();

    /** Returns whether the instance has stated that it did not act on the request. */
    boolean refused();

    /** Tells the instance that the client has closed its half. Returns false if the protocol cannot. */
    boolean finishOutput();

    /** Returns to the pool after a complete request and response. */
    void release();

    /** Gives up the channel after status 101. */
    Channel upgrade();

    void close();
}
