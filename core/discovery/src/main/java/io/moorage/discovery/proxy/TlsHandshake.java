package io.moorage.discovery.proxy;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Future;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/** Starts TLS with the certificate of the server name that the client sends (SNI). There is no default certificate. */
@SuppressWarnings("FutureReturnValueIgnored") // The connection closes either way.
final class TlsHandshake extends AbstractSniHandler<Optional<SslContext>> {
    /** A TLS record with the fatal alert {@code unrecognized_name} (RFC 6066, section 3). */
    private static final byte[] UNRECOGNIZED_NAME = {21, 3, 3, 0, 2, 2, 112};

    private final HostCertificates certificates;
    private String serverName = "";
    private Optional<HostCertificates.Loaded> presented = Optional.empty();

    TlsHandshake(HostCertificates certificates) {
        super(HttpCodecs.HEADER_BYTES_MAX, 0); // The client's connection has the timeout.
        this.certificates = certificates;
    }

    /**
     * Browsers reuse an HTTP/2 connection for every host name of its certificate (RFC 9113, section 9.1.1), and Safari does
     * not always repeat a request after status 421.
     */
    boolean serves(RequestHead head) {
        var host = head.host();
        return serverName.equals(host)
                || (head.http2()
                        && certificates.find(host).isPresent()
                        && presented.filter(own -> own.covers(host)).isPresent());
    }

    @Override
    protected Future<Optional<SslContext>> lookup(ChannelHandlerContext context, @Nullable String name) {
        serverName = Objects.requireNonNullElse(name, "");
        presented = certificates.find(serverName);
        return context.executor().newSucceededFuture(presented.map(HostCertificates.Loaded::context));
    }

    @Override
    protected void onLookupComplete(
            ChannelHandlerContext context, @Nullable String name, Future<Optional<SslContext>> found) {
        var tls = found.isSuccess() ? found.getNow() : Optional.<SslContext>empty();
        if (tls.isEmpty()) {
            context.writeAndFlush(Unpooled.wrappedBuffer(UNRECOGNIZED_NAME)).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        // In Java, a handshake takes milliseconds, which would delay the requests of all other connections.
        var handler = tls.get() instanceof JdkSslContext java
                ? java.newHandler(context.alloc(), ForkJoinPool.commonPool())
                : tls.get().newHandler(context.alloc());
        context.pipeline().replace(this, "tls", handler);
    }
}
