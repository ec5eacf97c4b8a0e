package io.moorage.agent.runtime.fetch;

import io.moorage.api.cluster.RelayMark;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.auth.BasicScheme;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultProxyRoutePlanner;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.impl.routing.SystemDefaultRoutePlanner;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.routing.HttpRoutePlanner;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** One GET request on a connection of its own, direct or through a proxy. */
final class HttpCall implements AutoCloseable {
    private static final Http1Config HEADER_LIMITS = Http1Config.custom()
            .setMaxLineLength(100 * 1024)
            .setMaxHeaderCount(200)
            .build();

    private final FetchUrl url;
    private final Optional<FetchUrl> proxy;
    private final Optional<LocalAddresses> limits;
    private final CloseableHttpClient client;
    private boolean proxied;

    HttpCall(
            FetchUrl url,
            Optional<FetchUrl> proxy,
            Duration stall,
            DownloadGuard guard,
            Optional<LocalAddresses> limits) {
        this.limits = limits;
        this.url = url;
        this.proxy = proxy;
        var timeout = Timeout.of(stall);
        var connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setDnsResolver(new SystemDefaultDnsResolver() {
                    @Override
                    public InetAddress[] resolve(String host) throws UnknownHostException {
                        // A proxy is the operator's choice, so it may be on loopback.
                        return limits.isEmpty() || proxied
                                ? guard.resolve(host)
                                : limits.get().resolve(url);
                    }
                })
                .setDetachedSocketFactory(socksProxy -> guard.socket())
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(HEADER_LIMITS)
                        .build())
                .setTlsSocketStrategy(DefaultClientTlsStrategy.createDefault())
                .setDefaultTlsConfig(
                        TlsConfig.custom().setHandshakeTimeout(timeout).build())
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(timeout)
                        .setSocketTimeout(timeout)
                        .build())
                .build();
        client = HttpClients.custom()
                .setConnectionManager(connections)
                .setRoutePlanner(route())
                .setDefaultRequestConfig(
                        RequestConfig.custom().setProtocolUpgradeEnabled(false).build())
                .setUserAgent("Moorage")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableAuthCaching()
                .disableContentCompression() // Some servers label a .tar.gz as gzip-encoded.
                .build();
    }

    private HttpRoutePlanner route() {
        if (proxy.isEmpty()) {
            return new SystemDefaultRoutePlanner(ProxySelector.getDefault());
        }
        return needsTunnel() ? new DefaultProxyRoutePlanner(host(proxy.get())) : new DefaultRoutePlanner(null);
    }

    private boolean needsTunnel() {
        return url.scheme().equals("https");
    }

    /** Sends the request. The response can be read until this call is closed. */
    ClassicHttpResponse send(Map<String, String> headers) throws IOException {
        // The library routes only HTTP, so a request that the proxy forwards, which may be FTP, is addressed here.
        var forwarder = proxy.filter(any -> !needsTunnel());
        var server = host(forwarder.orElse(url));
        var request = new BasicClassicHttpRequest(
                "GET", server, forwarder.isPresent() ? url.origin() + url.target() : url.target());
        request.setHeader("Host", url.hostAndPort());
        headers.forEach(request::setHeader);
        request.setHeader("Accept", "*/*");
        request.setHeader(RelayMark.HEADER, RelayMark.HEADER_VALUE);
        url.authorization().ifPresent(value -> request.setHeader("Authorization", value));
        forwarder.flatMap(FetchUrl::authorization).ifPresent(value -> request.setHeader("Proxy-Authorization", value));
        var context = HttpClientContext.create();
        proxy.filter(via -> needsTunnel() && !via.userInfo().isEmpty()).ifPresent(via -> {
            var basic = new BasicScheme();
            basic.initPreemptive(
                    new UsernamePasswordCredentials(via.user(), via.password().toCharArray()));
            context.resetAuthExchange(host(via), basic);
        });
        if (limits.isPresent()) {
            proxied = proxy.isPresent() || usesJvmProxy(server, context);
            if (proxied) {
                limits.get().check(url);
            }
        }
        return client.executeOpen(server, request, context);
    }

    private boolean usesJvmProxy(HttpHost server, HttpClientContext context) throws IOException {
        try {
            return route().determineRoute(server, context).getProxyHost() != null;
        } catch (HttpException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static HttpHost host(FetchUrl url) {
        int standardPort = url.scheme().equals("https") ? 443 : 80;
        return new HttpHost(url.scheme(), url.host(), url.port() < 0 ? standardPort : url.port());
    }

    /** Drops the connection. Closing the response instead would first read the rest of its body. */
    @Override
    public void close() {
        client.close(CloseMode.IMMEDIATE);
    }
}
