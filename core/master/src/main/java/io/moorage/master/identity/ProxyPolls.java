package io.moorage.master.identity;

import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.state.Decided;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The last poll of each principal's proxies at this leader. Silence is measured without the wall clock, which may jump. Thread-safe. */
public final class ProxyPolls {
    static final int PRINCIPALS_MAX = 1_000;

    private final LongSupplier nanos;
    private final Map<String, Seen> byPrincipal = new LinkedHashMap<>();
    private long leadingSince;

    private record Seen(IssuedToken token, long nanos) {}

    /** A token or session, and the time since a proxy last polled with it. */
    public record Poll(IssuedToken token, Duration silence) {}

    public ProxyPolls(LongSupplier nanos) {
        this.nanos = nanos;
        leadingSince = nanos.getAsLong();
    }

    void observe(HttpServerRequest request, Caller caller, Decided decided) {
        var uri = request.uri();
        boolean unregisters = request.method().equals(HttpMethod.DELETE);
        if (!unregisters && !uri.contains("&proxy=")) {
            return;
        }
        var rest = PluginDeclarations.of(decided).belowCatalog(uri).orElse("");
        if (rest.startsWith("?") && !unregisters) {
            caller.token().map(decided.tokens()::get).ifPresent(this::polled);
        } else if (rest.startsWith("/proxies/") && caller.scope().isEmpty() && unregisters) {
            caller.principal().ifPresent(this::unregistered);
        }
    }

    public synchronized void polled(IssuedToken token) {
        byPrincipal.remove(token.principal());
        byPrincipal.put(token.principal(), new Seen(token, nanos.getAsLong()));
        if (byPrincipal.size() > PRINCIPALS_MAX) {
            byPrincipal.remove(byPrincipal.keySet().iterator().next());
        }
    }

    private synchronized void unregistered(String principal) {
        byPrincipal.remove(principal);
    }

    /** Call it while this master does not lead, because the polls then go to another. */
    public synchronized void reset() {
        byPrincipal.clear();
        leadingSince = nanos.getAsLong();
    }

    /** Returns the time for which polls have been recorded. */
    public synchronized Duration observedFor() {
        return Duration.ofNanos(nanos.getAsLong() - leadingSince);
    }

    /** Returns the last poll by principal. */
    public synchronized Map<String, Poll> latest() {
        var polls = new TreeMap<String, Poll>();
        byPrincipal.forEach((name, seen) ->
                polls.put(name, new Poll(seen.token(), Duration.ofNanos(nanos.getAsLong() - seen.nanos()))));
        return polls;
    }
}
