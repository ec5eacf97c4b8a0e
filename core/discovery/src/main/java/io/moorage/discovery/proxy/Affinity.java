package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The instances that one request or connection should go to: that of its cookie, or else its side of a canary release.
 * One thread uses it at a time.
 */
final class Affinity {
    private final Optional<StickyCookie> cookie;
    private Optional<Boolean> forCanaries = Optional.empty();
    private volatile Service.@Nullable Backend chosen;

    /** Creates that of a client without a cookie. */
    Affinity() {
        this(Optional.empty());
    }

    private Affinity(Optional<StickyCookie> cookie) {
        this.cookie = cookie;
    }

    static Affinity of(Routes.Route route, HttpHeaders request, ForwardedHeaders.Client client) {
        return route.port.sticky()
                ? new Affinity(Optional.of(StickyCookie.read(route, request, client.secure(request))))
                : new Affinity();
    }

    /** Returns the narrowest group that has an instance which has not failed lately, or else all instances. */
    Rotation.Group candidates(Rotation instances, Predicate<Service.Backend> trusted) {
        var own = cookie.flatMap(sent ->
                instances.all.backends.stream().filter(sent::namesInstance).findFirst());
        if (own.filter(trusted).isPresent()) {
            return new Rotation.Group(List.of(own.get()));
        }
        if (instances.canaries.backends.isEmpty()) {
            return instances.all;
        }
        if (forCanaries.isEmpty()) {
            forCanaries = Optional.of(
                    isNew()
                            ? instances.drawCanary()
                            : instances.canaries.backends.stream().anyMatch(cookie.orElseThrow()::namesRelease));
        }
        var side = forCanaries.orElseThrow() ? instances.canaries : instances.others;
        return side.backends.stream().anyMatch(trusted) ? side : instances.all;
    }

    /** Returns whether no cookie ties the client to a release. */
    boolean isNew() {
        return cookie.filter(StickyCookie::wasSent).isEmpty();
    }

    void chosen(Service.Backend backend) {
        chosen = backend;
    }

    void setCookie(HttpHeaders response) {
        var backend = chosen;
        if (backend != null && cookie.isPresent()) {
            cookie.get().set(response, backend);
        }
    }
}
