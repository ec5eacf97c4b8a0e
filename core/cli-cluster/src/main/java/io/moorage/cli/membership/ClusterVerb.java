package io.moorage.cli.membership;

import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.JoinTokenListing;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.cli.client.SavedConnection;
import io.moorage.cli.client.ZooKeeperLookup;
import io.moorage.cli.command.Ttl;
import io.moorage.cli.command.Verb;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.JoinToken;
import io.moorage.trust.RecoveryKey;
import io.moorage.zookeeper.ZooKeeperAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "cluster",
        description = "Set up a multi-host cluster: create its secret and join tokens.",
        footer = {
            "",
            "init                       create the cluster secret; pass the file to each master with --cluster-secret",
            "token --master HOST:PORT   print a token for 'moor agent join' on another host",
            "authority                  print the CA certificate, for browsers and curl --cacert",
            "recovery-key               print the key that 'moor restore --from' needs; keep it outside the cluster",
            "rotate                     reissue an old cluster's CA certificate for strict TLS clients",
            "",
            "Run these on a host that holds the secret. They do not need a running master."
        })
public final class ClusterVerb extends Verb {
    private static final Duration TTL_DEFAULT = Duration.ofHours(1);

    enum Action {
        init,
        token,
        authority,
        rotate,
        recoveryKey;

        @Override
        public String toString() {
            return this == recoveryKey ? "recovery-key" : name();
        }
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.init;

    @Option(
            names = "--cluster-secret",
            paramLabel = "FILE",
            description = "path of the cluster secret (default: ~/.moor/cluster.secret, or that of 'moor setup')")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = {"-m", "--master"},
            paramLabel = "HOST:PORT[,HOST:PORT...]",
            description = "for token: master addresses, as seen from the joining host")
    private Optional<String> masters = Optional.empty();

    @Option(
            names = "--uses",
            paramLabel = "N",
            description = "for token: number of agents that can join with it (default: ${DEFAULT-VALUE})")
    private int uses = 1;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "for token: lifetime, such as 30m or 12h (default: 1h; at most 7d)")
    private Optional<String> ttl = Optional.empty();

    @Option(
            names = "--agent",
            paramLabel = "AGENT",
            description = "for token: readmit this agent (ID, ID suffix or hostname) with its ID and volumes, for"
                    + " example after its certificate has expired")
    private Optional<String> agent = Optional.empty();

    public ClusterVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        return switch (action) {
            case init -> init();
            case token -> token();
            case authority -> authority();
            case rotate -> rotate();
            case recoveryKey -> recoveryKey();
        };
    }

    private Path secretFile() {
        return file.orElseGet(() -> action == Action.init
                        ? invocation().moorHome().resolve("cluster.secret")
                        : SavedConnection.defaultSecret(invocation()))
                .toAbsolutePath()
                .normalize();
    }

    private ExitCode init() {
        try {
            var authority = Authority.of(ClusterSecret.create(secretFile()));
            new Authorities(invocation()).remember(authority.certificate());
            answer(Json.object()
                    .put("secret", secretFile().toString())
                    .put("fingerprint", Certificates.fingerprint(authority.certificate())));
        } catch (IOException refused) {
            throw FailedException.refused(
                    "Cannot create the cluster secret.",
                    String.valueOf(refused.getMessage()),
                    "To create a separate cluster, choose another file with --cluster-secret FILE.");
        }
        say("Wrote the cluster secret to '%s'. Anyone who can read it has full access to the cluster."
                .formatted(secretFile()));
        var secretFlag = file.isPresent() ? " --secret " + secretFile() : "";
        say("Next steps, where ADDRESS is this host's IP address (see docs/operate/setup.md):");
        say("  Start a master:      moor master --http ADDRESS:5050 --cluster-secret %s".formatted(secretFile()));
        say("  In another shell:    export MOOR_MASTER=https://ADDRESS:5050");
        say("  Sign in:             moor token create admin --admin --ttl 30d --save" + secretFlag);
        say("  Get a join token:    moor cluster token --master ADDRESS:5050"
                + secretFlag.replaceFirst("--secret", "--cluster-secret"));
        say("  On an agent's host:  moor agent join TOKEN --ip AGENT_ADDRESS");
        return ExitCode.OK;
    }

    private ClusterSecret secret() {
        try {
            return ClusterSecret.read(secretFile());
        } catch (IOException unusable) {
            throw FailedException.refused(
                    "Cannot load the cluster secret.",
                    String.valueOf(unusable.getMessage()),
                    "Run this on a master host and pass the secret with --cluster-secret FILE."
                            + (action == Action.recoveryKey
                                    ? " For a master that was started without one, that is the file 'secret' in its data directory."
                                    : ""));
        }
    }

    private ExitCode token() {
        var named = masters.orElseThrow(() -> FailedException.usage(
                "Invalid arguments for 'moor cluster token'.",
                "--master is required because the token contains the master addresses.",
                "moor cluster token --master HOST:PORT"));
        var life = ttl.map(Ttl::parse).orElse(TTL_DEFAULT);
        if (uses < 1 || uses > JoinToken.USES_MAX || life.compareTo(JoinToken.LIFE_MAX) > 0) {
            throw FailedException.usage(
                    "--uses or --ttl is out of range.",
                    "A token admits 1 to %d agents and is valid for at most %d days."
                            .formatted(JoinToken.USES_MAX, JoinToken.LIFE_MAX.toDays()),
                    "Use values within these limits, and create more tokens as needed.");
        }
        var secret = secret();
        var listed = ZooKeeperAddress.matches(named)
                ? List.of(ZooKeeperLookup.leader(named, "--master"))
                : MasterAddress.parseAll(named, "--master");
        var addresses = listed.stream().map(MasterAddress::authority).toList();
        var token = forAgent(JoinToken.of(Authority.of(secret), now().plus(life), uses, addresses));
        if (!JoinTokenListing.add(new PinnedCluster(listed, token.fingerprint()), token.text(secret), invocation())) {
            warn(JoinTokenListing.UNLISTED);
        }
        answer(Json.object()
                .put("token", token.text(secret))
                .put("expiresAt", token.expires().toString())
                .put("uses", uses));
        say(token.text(secret));
        return ExitCode.OK;
    }

    private JoinToken forAgent(JoinToken token) {
        var what = "Invalid arguments for 'moor cluster token'.";
        if (agent.isPresent() && uses != 1) {
            throw FailedException.usage(what, "A token with --agent can be used only once.", "Omit --uses.");
        }
        try {
            return agent.map(token::readmitting).orElse(token);
        } catch (IllegalArgumentException invalid) {
            throw FailedException.usage(
                    what, String.valueOf(invalid.getMessage()), "Pass --agent a name from 'moor agents'.");
        }
    }

    private ExitCode rotate() {
        boolean rotated;
        try {
            rotated = ClusterSecret.rotateAuthority(secretFile());
        } catch (IOException failed) {
            throw FailedException.refused(
                    "Cannot rotate the CA certificate.",
                    String.valueOf(failed.getMessage()),
                    "Pass the secret with --cluster-secret FILE, and check that its directory is writable.");
        }
        var certificate = Authority.of(secret()).certificate();
        new Authorities(invocation()).remember(certificate);
        answer(Json.object().put("rotated", rotated).put("fingerprint", Certificates.fingerprint(certificate)));
        if (rotated) {
            say("Reissued the CA certificate of '%s'. Agents, tokens and the old certificate stay valid."
                    .formatted(secretFile()));
            say("Run this command on every master's host, and restart the masters one at a time.");
            say("Give strict clients the output of 'moor cluster authority'.");
        } else {
            say(
                    "The CA certificate is already in the current format; nothing changed. Replacing its key requires a new secret.");
        }
        return ExitCode.OK;
    }

    private ExitCode recoveryKey() {
        if (file.isEmpty()) {
            var found = SavedConnection.readableSecrets(invocation());
            file = found.stream().findFirst();
            found.stream()
                    .skip(1)
                    .forEach(other -> warn(
                            "This is the key of '%s'. For a local master that runs without that secret, add '--cluster-secret %s'."
                                    .formatted(found.getFirst(), other)));
        }
        var text = RecoveryKey.of(secret()).text();
        answer(Json.object().put("recoveryKey", text));
        say(text);
        return ExitCode.OK;
    }

    private ExitCode authority() {
        var certificate = Authority.of(secret()).certificate();
        answer(Json.object()
                .put("certificate", Certificates.pem(certificate))
                .put("fingerprint", Certificates.fingerprint(certificate)));
        say((Object) Certificates.pem(certificate));
        return ExitCode.OK;
    }
}
