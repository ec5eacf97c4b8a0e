package io.moorage.server.tokens;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.SavedConnection;
import io.moorage.cli.command.AskingVerb;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** A command that sends its requests with the user's token, and if that is not enough, as the owner of the master's secret. */
public abstract class OwnerVerb extends AskingVerb {
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    @Option(
            names = "--secret",
            paramLabel = "FILE",
            description = "the master's secret file (default: the one created by 'moor up')")
    private Optional<Path> secret = Optional.empty();

    protected OwnerVerb(Invocation invocation) {
        super(invocation);
    }

    protected Answer send(ApiRequest<?, ?> request) {
        var master = master();
        var answer = master.send(request);
        if (answer.status() != UNAUTHORIZED && answer.status() != FORBIDDEN) {
            return answer;
        }
        try {
            return OwnerToken.make(secret.or(() -> ofCluster(master)), invocation())
                    .map(token -> master.bearing(token).send(request))
                    .orElse(answer);
        } catch (IOException unusable) {
            throw FailedException.refused(
                    "Cannot load the master's secret.",
                    String.valueOf(unusable.getMessage()),
                    "Specify another file with --secret, or set MOOR_TOKEN.");
        }
    }

    /** Where 'moor cluster init' or 'moor setup' puts the secret of masters that speak https. */
    private Optional<Path> ofCluster(MasterClient master) {
        return Stream.concat(
                        Stream.of(invocation().moorHome().resolve("cluster.secret")),
                        SavedConnection.secretOfThisHost(invocation()).stream())
                .filter(file -> master.address().secure() && Files.isReadable(file))
                .filter(file -> master.cluster().stream().allMatch(cluster -> isSecretOf(cluster, file)))
                .findFirst();
    }

    private static boolean isSecretOf(String cluster, Path file) {
        try {
            return cluster.equals(Certificates.fingerprint(
                    Authority.of(ClusterSecret.read(file)).certificate()));
        } catch (IOException unusable) {
            return true; // The attempt to use it reports the error.
        }
    }
}
