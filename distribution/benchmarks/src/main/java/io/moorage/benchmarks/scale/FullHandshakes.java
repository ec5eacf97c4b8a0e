package io.moorage.benchmarks.scale;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/** TLS without resumption, because real agents cannot resume each other's sessions. */
final class FullHandshakes extends JdkSSLEngineOptions {
    private final SSLContext context;

    FullHandshakes(SSLContext context) {
        this.context = context;
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return Engines::new;
    }

    @Override
    public JdkSSLEngineOptions copy() {
        return this;
    }

    private final class Engines extends SslContext {
        /** An engine that does not know its peer looks for no session. */
        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator) {
            var engine = context.createSSLEngine();
            engine.setUseClientMode(true);
            return engine;
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
            return newEngine(allocator);
        }

        @Override
        public boolean isClient() {
            return true;
        }

        @Override
        public List<String> cipherSuites() {
            return List.of(context.getDefaultSSLParameters().getCipherSuites());
        }

        @Override
        @SuppressWarnings("deprecation") // Netty requires the method.
        public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return List::of;
        }

        @Override
        public SSLSessionContext sessionContext() {
            return context.getClientSessionContext();
        }
    }
}
