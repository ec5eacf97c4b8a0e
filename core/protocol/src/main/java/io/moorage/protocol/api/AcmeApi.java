package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The certificates that the masters order from an ACME service. */
public final class AcmeApi {
    public static final Operation<Empty, AcmeStatus> GET_ACME = Operation.get(
                    "/acme", READ, "Get the state of the automatic certificates")
            .needs(LEADER)
            .returns(AcmeStatus.class);

    public static final Operation<Empty, AcmeChallengeList> LIST_ACME_CHALLENGES = Operation.get(
                    "/acme/challenges", READ, "List the HTTP challenges that an ingress must answer")
            .needs(LEADER)
            .with(Parameter.text(
                    "ingress", "A random ID of the ingress. Orders wait until it has applied their challenges."))
            .with(Parameter.text("applied", "The `version` whose challenges the ingress answers."))
            .returns(AcmeChallengeList.class);

    public record AcmeStatus(
            @Field("Whether `acme-directory` is set.") boolean enabled,

            @Field("Only for operators.") Optional<String> directory,

            @Field("The number of ingresses that answer challenges.")
            int ingresses,

            List<AcmeCertificate> certificates) {}

    public record AcmeCertificate(
            @Field("A host name, or `*.DOMAIN` for a wildcard and all routes that it covers.")
            String host,

            @Field(oneOf = {"pending", "valid", "failing", "expiring"})
            String state,

            @Field("The state in words, with the cause of a failure.")
            String message,

            @Field("Failed orders since the last certificate.")
            int failures,

            Optional<Instant> expiresAt,

            @Field("The time of the renewal or the next attempt.")
            Optional<Instant> nextOrderAt) {}

    public record AcmeChallengeList(
            @Field("Whether `/certificates` may list host names for which no workload names a secret.")
            boolean automatic,

            String version,
            List<AcmeChallenge> challenges) {}

    public record AcmeChallenge(
            String host,
            String token,

            @Field("The body for `/.well-known/acme-challenge/TOKEN`.")
            String response) {}

    private AcmeApi() {}
}
