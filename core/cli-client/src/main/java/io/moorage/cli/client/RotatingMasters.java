package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.discovery.catalog.MasterApi;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends each request to the master that responded last, and to the others if that one fails. */
public final class RotatingMasters implements MasterApi {
    /** Short, so that a paused master does not cost a proxy its registration. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Supplier<List<MasterClient>> clients;
    private final Consumer<MasterClient> responded;
    private final Optional<TokenSession> session;
    private Optional<MasterAddress> last = Optional.empty();

    /** The supplier is called for each request, so that it can renew tokens. */
    public RotatingMasters(Supplier<List<MasterClient>> clients) {
        this(clients, client -> {}, Optional.empty());
    }

    private RotatingMasters(
            Supplier<List<MasterClient>> clients, Consumer<MasterClient> responded, Optional<TokenSession> session) {
        this.session = session;
        this.clients = clients;
        this.responded = responded;
    }

    /** Returns access that also uses masters that are added later. */
    public static RotatingMasters following(LearnedMasters masters) {
        return new RotatingMasters(masters, masters::learnFrom, Optional.empty());
    }

    /** The same with the tokens of a session. */
    public static RotatingMasters following(LearnedMasters masters, TokenSession session) {
        return new RotatingMasters(
                masters, master -> masters.learnFrom(master.bearing(session.token())), Optional.of(session));
    }

    @Override
    public JsonNode send(String method, String path) throws IOException {
        return rotate(client -> client.send(method, path, TIMEOUT));
    }

    @Override
    public JsonNode put(String path, JsonNode body) throws IOException {
        return rotate(client -> client.put(path, body, TIMEOUT));
    }

    synchronized JsonNode rotate(Function<MasterClient, Answer> request) throws IOException {
        var all = new ArrayList<>(clients.get());
        var addresses = all.stream().map(MasterClient::address).toList();
        Collections.rotate(all, -Math.max(0, last.map(addresses::indexOf).orElse(0)));
        var failure = new IOException("No master is configured.");
        boolean anyResponse = false;
        for (var client : all) {
            try {
                var answer = session.isPresent() ? session.get().send(client, request) : request.apply(client);
                if (answer.ok()) {
                    last = Optional.of(client.address());
                    responded.accept(client);
                    return answer.json();
                }
                anyResponse = true;
                failure = answer.unavailable()
                        ? new UnavailableException(answer.reason())
                        : answer.conflict() ? new ConflictException(answer.reason()) : new IOException(answer.reason());
            } catch (FailedException unreachable) {
                // A master's own reason says more than that another one is down.
                failure = anyResponse ? failure : new IOException(unreachable.why(), unreachable);
            }
        }
        throw failure;
    }

    /** A master is running, but is starting or has no leader. */
    public static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnavailableException(String reason) {
            super(reason);
        }
    }

    /** Another change came first. */
    public static final class ConflictException extends IOException {
        private static final long serialVersionUID = 1L;

        ConflictException(String reason) {
            super(reason);
        }
    }
}
