package io.moorage.benchmarks.cluster;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterSearch;
import io.moorage.protocol.api.TokenApi;
import io.moorage.server.tokens.OwnerToken;
import io.moorage.trust.Authority;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.IdentityKeys;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import io.moorage.trust.TrustedPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** The secret and the token of a benchmark's cluster, and a home directory that keeps them apart from the user's. */
final class ClusterAccess {
    private static final Duration TOKEN_LIFE = Duration.ofDays(1);
    private static final Duration ELECTION_MAX = Duration.ofSeconds(30);

    private final Invocation invocation;
    private final Path secret;
    private final Optional<SSLContext> context;
    private Optional<String> token = Optional.empty();

    ClusterAccess(Path folder, Invocation user, boolean tls) throws IOException {
        var environment = new HashMap<>(user.environment());
        environment.keySet().removeAll(Set.of("MOOR_MASTER", Credential.VARIABLE));
        var home = Files.createDirectories(folder.resolve("home"));
        invocation = new Invocation(user.out(), user.err(), environment, home, user.clock(), List.of());
        secret = folder.resolve("cluster.secret");
        context = tls ? Optional.of(createContext()) : Optional.empty();
    }

    /** The context has one agent certificate, which all simulated agents share. */
    private SSLContext createContext() throws IOException {
        var authority = Authority.of(Files.exists(secret) ? ClusterSecret.read(secret) : ClusterSecret.create(secret));
        new Authorities(invocation).remember(authority.certificate());
        var key = Identity.newKey();
        var clock = invocation.clock();
        var certificate =
                authority.issue(key.getPublic(), new Peer(PeerRole.AGENT, "bench"), List.of(), clock.instant());
        var agent = new Identity(key.getPrivate(), certificate, authority.certificate());
        try {
            var created = SSLContext.getInstance("TLSv1.3");
            created.init(
                    new KeyManager[] {new IdentityKeys(() -> agent)},
                    new TrustManager[] {new TrustedPeers(authority.certificate(), Set.of(PeerRole.MASTER), clock)},
                    null);
            return created;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support TLS 1.3.", e);
        }
    }

    /** Returns the invocation of the cluster's servers and clients. */
    Invocation invocation() {
        return invocation;
    }

    /** Returns the flags of {@code up} and {@code master}. The benchmarks connect to instances directly. */
    List<String> flags() {
        return context.isPresent() ? List.of("--cluster-secret=" + secret, "--protect-services=false") : List.of();
    }

    /** Returns the file of the cluster secret, if the cluster has TLS. */
    Optional<Path> secret() {
        return context.map(any -> secret);
    }

    MasterClient anonymous(int port) {
        return new MasterClient(new MasterAddress("127.0.0.1", port, context.isPresent()), "bench")
                .believing(new Authorities(invocation));
    }

    /** Creates and saves the token through a master that is ready, unless that has been done. */
    synchronized void signIn(int port) {
        if (context.isEmpty() || token.isPresent()) {
            return;
        }
        var request = ApiRequest.of(TokenApi.CREATE_TOKEN)
                .with(new TokenApi.TokenRequest(
                        "bench", TOKEN_LIFE.toSeconds(), Optional.empty(), Optional.empty(), Optional.of(true)));
        var owner = anonymous(port).bearing(OwnerToken.of(secret, invocation));
        var answer = owner.send(request);
        // A master of several is ready before the elected one takes writes.
        for (long start = System.nanoTime();
                answer.unavailable() && System.nanoTime() - start < ELECTION_MAX.toNanos();
                answer = owner.send(request)) {
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
        var created = request.read(answer.orFail("Cannot create a token.", "Run the benchmark again."));
        token = Optional.of(created.token());
        // Saved for the whole cluster, because a restart changes the port.
        Credential.save(MasterSearch.find(Optional.of(owner.address().url()), invocation), created.token(), invocation);
    }

    synchronized MasterClient client(int port) {
        return token.map(anonymous(port)::bearing).orElseGet(() -> anonymous(port));
    }

    synchronized Endpoint endpoint(int port) {
        return new Endpoint(port, context, token);
    }
}
