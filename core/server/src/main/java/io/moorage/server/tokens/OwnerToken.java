package io.moorage.server.tokens;

import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.CurrentMaster;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.RotatingMasters;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.Tokens;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** How the first token is issued: who can read a master's secret may do everything there, and needs no other proof. */
public final class OwnerToken {
    private OwnerToken() {}

    /**
     * One that lives for minutes.
     *
     * @param named the secret's file; else that of the master which {@code up} started here is looked for
     * @return nothing if there is none that this user may read
     */
    public static Optional<String> make(Optional<Path> named, Invocation invocation) throws IOException {
        var file = named.isPresent() ? named : found(invocation);
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(new Tokens(ClusterSecret.read(file.get()))
                        .ownersFrom(invocation.clock().instant()));
    }

    /** Returns access to masters that this process started, with a fresh token for each request if they need one. */
    public static MasterApi access(
            List<MasterAddress> masters,
            IdentityConfig identity,
            BooleanSupplier needsToken,
            Path masterData,
            Invocation invocation) {
        var clients = masters.stream()
                .map(address -> new MasterClient(address, "--http").believing(new Authorities(invocation)))
                .toList();
        var secret = identity.secret().orElse(masterData.resolve("secret"));
        return new RotatingMasters(() -> needsToken.getAsBoolean()
                ? clients.stream()
                        .map(client -> client.bearing(of(secret, invocation)))
                        .toList()
                : clients);
    }

    /** By a secret that must be there. */
    public static String of(Path secret, Invocation invocation) {
        try {
            return make(Optional.of(secret), invocation).orElseThrow();
        } catch (IOException unusable) {
            throw new UncheckedIOException(unusable);
        }
    }

    private static Optional<Path> found(Invocation invocation) {
        return CurrentMaster.read(invocation).map(CurrentMaster::data).stream()
                .flatMap(data -> Stream.of(data.resolve("master/secret"), data.resolve("secret")))
                .filter(Files::isReadable)
                .findFirst();
    }
}
