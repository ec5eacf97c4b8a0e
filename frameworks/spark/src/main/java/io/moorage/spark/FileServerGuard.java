package io.moorage.spark;

import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import org.apache.spark.network.buffer.ManagedBuffer;
import org.apache.spark.network.client.RpcResponseCallback;
import org.apache.spark.network.client.StreamCallbackWithID;
import org.apache.spark.network.client.TransportClient;
import org.apache.spark.network.server.AbstractAuthRpcHandler;
import org.apache.spark.network.server.RpcHandler;
import org.apache.spark.network.server.StreamManager;

/**
 * The handler of one connection to the driver, which serves files only after authentication. Spark 4.3 authenticates RPC
 * messages, but sends the application's jars and files to anyone who knows their names.
 */
final class FileServerGuard extends RpcHandler {
    private final Channel channel;
    private final AbstractAuthRpcHandler authenticating;

    FileServerGuard(Channel channel, RpcHandler authenticating) {
        this.channel = channel;
        this.authenticating = (AbstractAuthRpcHandler) authenticating;
    }

    @Override
    public StreamManager getStreamManager() {
        return new StreamManager() {
            @Override
            public ManagedBuffer getChunk(long streamId, int index) {
                return files().getChunk(streamId, index);
            }

            @Override
            public ManagedBuffer openStream(String path) {
                return files().openStream(path);
            }
        };
    }

    private StreamManager files() {
        if (!authenticating.isAuthenticated()) {
            throw new SecurityException("Unauthenticated request for a file from " + channel.remoteAddress());
        }
        return authenticating.getStreamManager();
    }

    @Override
    public void receive(TransportClient client, ByteBuffer message, RpcResponseCallback callback) {
        authenticating.receive(client, message, callback);
    }

    @Override
    public void receive(TransportClient client, ByteBuffer message) {
        authenticating.receive(client, message);
    }

    @Override
    public StreamCallbackWithID receiveStream(TransportClient client, ByteBuffer header, RpcResponseCallback callback) {
        return authenticating.receiveStream(client, header, callback);
    }

    @Override
    public void channelActive(TransportClient client) {
        authenticating.channelActive(client);
    }

    @Override
    public void channelInactive(TransportClient client) {
        authenticating.channelInactive(client);
    }

    @Override
    public void exceptionCaught(Throwable cause, TransportClient client) {
        authenticating.exceptionCaught(cause, client);
    }
}
