package io.moorage.protocol.api;

import static io.moorage.protocol.Permission.OWN_CREDENTIAL;

import io.moorage.protocol.Confidential;
import io.moorage.protocol.Content;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.StandbyMode;
import io.moorage.protocol.json.Field;
import java.util.Map;

/** The operations with which {@code moor setup} joins a host to a cluster. */
public final class SetupApi {
    public static final Operation<MasterJoin, MasterSetup> SET_UP_MASTER = Operation.post(
                    "/cluster/setup/master",
                    OWN_CREDENTIAL,
                    "Exchange a setup token for the cluster secret and the masters' settings")
            .onStandby(StandbyMode.FORWARD)
            .accepts(MasterJoin.class)
            .returns(MasterSetup.class);

    public static final Operation<IngressJoin, IngressSetup> SET_UP_INGRESS = Operation.post(
                    "/cluster/setup/ingress", OWN_CREDENTIAL, "Exchange a setup token for the credential of an ingress")
            .onStandby(StandbyMode.FORWARD)
            .accepts(IngressJoin.class)
            .commits(IngressSetup.class);

    public static final Operation<JoinTokenText, TokenApi.Token> RECORD_JOIN_TOKEN = Operation.post(
                    "/cluster/join-tokens",
                    OWN_CREDENTIAL,
                    "Record a join token of this cluster, so that it is listed and revoked like an access token")
            .onStandby(StandbyMode.FORWARD)
            .accepts(JoinTokenText.class)
            .commits(TokenApi.Token.class);

    public static final String JOIN_TOKEN_HEADER = "x-moor-join-token";

    public static final Operation<Empty, Void> GET_PROGRAM = Operation.get(
                    "/cluster/program",
                    OWN_CREDENTIAL,
                    "Download the files of the master's release that an agent needs")
            .with(Parameter.text(JOIN_TOKEN_HEADER, "A join token that is neither expired nor revoked.")
                    .in("header")
                    .required())
            .with(Parameter.text("cpu", "What 'uname -m' prints on the new machine.")
                    .required())
            .returns(Content.media("application/x-tar"));

    public record JoinTokenText(String token) implements Confidential {}

    public record MasterJoin(
            String token,

            @Field("A secret of the joining host. The token works again only with the same value.")
            String hostKey)
            implements Confidential {}

    public record MasterSetup(
            @Field("The text of the secret's file.") String clusterSecret,

            @Field("The flags that all masters share, by their names in a config file.")
            Map<String, String> settings,

            @Field("The text of the files that these flags name, by flag.")
            Map<String, String> files) {}

    public record IngressJoin(
            String token,

            @Field("The IP address from which the ingress connects to services.")
            String address) implements Confidential {}

    public record IngressSetup(String credential) {}

    private SetupApi() {}
}
