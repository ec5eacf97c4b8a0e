package io.moorage.spark;

import java.lang.reflect.Field;
import java.util.List;
import org.apache.spark.SparkEnv;
import org.apache.spark.network.crypto.AuthServerBootstrap;
import org.apache.spark.network.server.TransportServer;
import org.apache.spark.network.server.TransportServerBootstrap;
import org.apache.spark.rpc.netty.NettyRpcEnv;

/**
 * The RPC port of a starting driver, which accepts no new connection from this object's creation until {@link #resume}.
 *
 * <p>Spark reads {@code spark.authenticate} and opens the port before it loads a cluster manager or a plugin, so this class
 * has to change private fields. A connection keeps the handlers with which it was accepted.
 */
final class DriverPort {
    private final SparkEnv env;
    private final NettyRpcEnv rpc;
    private final TransportServer server;
    private final Field authenticationOn;
    private final Field blockAuthenticationOn;
    private final Field bootstraps;
    private final boolean usedEarly;
    private Object nextBootstraps;

    /** Fails, and changes nothing, if this release of Spark has other fields. */
    DriverPort(SparkEnv env) throws ReflectiveOperationException {
        this.env = env;
        rpc = (NettyRpcEnv) env.rpcEnv();
        server = (TransportServer) field(rpc, "server").get(rpc);
        authenticationOn = field(env.securityManager(), "authOn");
        blockAuthenticationOn = field(env.blockManager().blockTransferService(), "authEnabled");
        bootstraps = field(server, "bootstraps");
        nextBootstraps = bootstraps.get(server);
        usedEarly = hasConnections(server);
        bootstraps.set(server, List.<TransportServerBootstrap>of((channel, handler) -> {
            throw new SecurityException(
                    "Rejected a connection from %s: the driver is still starting.".formatted(channel.remoteAddress()));
        }));
    }

    /** Makes messages and files need the application's secret. No executor exists yet, so any connection is a stranger's. */
    void requireSecret() throws ReflectiveOperationException {
        if (usedEarly || hasConnections(server)) {
            throw new IllegalStateException(
                    "Cannot start the application: another process connected to the driver's port %d before it was protected. Find that process, and submit again."
                            .formatted(server.getPort()));
        }
        authenticationOn.setBoolean(env.securityManager(), true);
        // The block manager opens its port later, but has already copied the setting.
        blockAuthenticationOn.setBoolean(env.blockManager().blockTransferService(), true);
        nextBootstraps = List.<TransportServerBootstrap>of(
                new AuthServerBootstrap(rpc.transportConf(), env.securityManager()), FileServerGuard::new);
    }

    void resume() throws ReflectiveOperationException {
        bootstraps.set(server, nextBootstraps);
    }

    private static boolean hasConnections(TransportServer server) throws ReflectiveOperationException {
        var counter =
                TransportServer.class.getMethod("getRegisteredConnections").invoke(server);
        return (long) counter.getClass().getMethod("getCount").invoke(counter) > 0;
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        var field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
