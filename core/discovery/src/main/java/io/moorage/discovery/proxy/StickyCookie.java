package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.regex.Pattern;

/**
 * The cookie that keeps a client on one instance. It has the instance's key and a hash of its release, both from the catalog, so
 * all proxies agree on it without a secret. A forged one can only choose among the route's own instances.
 *
 * @param instance empty if the client has sent no valid cookie
 */
record StickyCookie(String name, boolean secure, String instance, String release) {
    private static final Pattern VALUE = Pattern.compile("([\\w-]{1,64})\\.(\\p{XDigit}{1,8})");

    /**
     * Browsers share cookies between the ports and paths of a host, so each route's port has its own name. So has HTTPS, because
     * HTTP may not replace a secure cookie, and the prefix keeps other subdomains from setting it (RFC 6265bis, section 4.1.3).
     */
    static StickyCookie read(Routes.Route route, HttpHeaders request, boolean secure) {
        var name = (secure ? "__Host-" : "") + "moorage-" + hash(route.service + ":" + route.port.index());
        for (var header : request.getAll(HttpHeaderNames.COOKIE)) {
            for (var pair : header.split(";", -1)) {
                var parts = pair.strip().split("=", 2);
                if (parts.length == 2 && parts[0].equals(name)) {
                    var value = VALUE.matcher(parts[1]);
                    if (value.matches()) {
                        return new StickyCookie(name, secure, value.group(1), value.group(2));
                    }
                }
            }
        }
        return new StickyCookie(name, secure, "", "");
    }

    boolean wasSent() {
        return !instance.isEmpty();
    }

    boolean namesInstance(Service.Backend backend) {
        return instance.equals(backend.key());
    }

    boolean namesRelease(Service.Backend backend) {
        return release.equals(hash(backend.release()));
    }

    /** Sets the cookie, unless the client already has it. */
    void set(HttpHeaders response, Service.Backend backend) {
        if (!namesInstance(backend)) {
            response.add(
                    HttpHeaderNames.SET_COOKIE,
                    "%s=%s.%s; Path=/; HttpOnly; SameSite=Lax%s"
                            .formatted(name, backend.key(), hash(backend.release()), secure ? "; Secure" : ""));
        }
    }

    private static String hash(String text) {
        return Integer.toHexString(text.hashCode());
    }
}
