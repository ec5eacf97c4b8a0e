package io.moorage.master.agents;

import io.moorage.engine.command.tokens.EndedTokens;
import io.moorage.engine.command.tokens.JoinHandler;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.CertificateName;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.master.identity.JoinRecord;
import io.moorage.trust.JoinToken;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Gives agents their certificates: one for a new name to who has a token, the next one for its name to who has one already. A name begins with
 * the id of the token that it came by, so the registry's agents tell how often that was used; those that have not registered yet are
 * remembered here, and forgotten with this process. So is the use of a token that readmits an agent under its old name.
 */
public final class Enrolment {
    private static final int NAME_BYTES = 6;

    private final MasterTrust trust;
    private final BooleanSupplier renewsExpired;
    private final Map<JoinToken, Set<String>> given = new HashMap<>();

    public Enrolment(MasterTrust trust, BooleanSupplier renewsExpired) {
        this.renewsExpired = renewsExpired;
        this.trust = trust;
    }

    /** A certificate, or why there is none. */
    public record Answer(Optional<X509Certificate> certificate, String problem) {
        private static Answer no(String problem) {
            return new Answer(Optional.empty(), problem);
        }
    }

    public X509Certificate authority() {
        return trust.authority().certificate();
    }

    /**
     * For who has nothing but a token. Takes some milliseconds, so not on an event loop.
     *
     * @param address from which it asks, and at which its own port may be reached
     */
    public Answer join(String tokenText, String publicKey, String address, ClusterState state, Instant now) {
        var checked = JoinToken.check(trust.secret(), tokenText, now);
        if (checked.token().isEmpty()) {
            return Answer.no(checked.problem());
        }
        var key = key(publicKey);
        var token = checked.token().get();
        if (EndedTokens.isRevoked(state.decided(), JoinRecord.of(token, now))) {
            return Answer.no(JoinHandler.REVOKED);
        }
        var readmission = token.agent().map(agent -> Readmission.of(agent, state));
        var problem = readmission.flatMap(Readmission::problem);
        if (problem.isPresent()) {
            return Answer.no(problem.get());
        }
        return take(token, key, state.decided(), now)
                .map(name -> readmission
                        .flatMap(Readmission::identity)
                        .map(this::readmitted)
                        .orElse(name))
                .map(name -> issue(key, name, address, now))
                .orElseGet(() -> Answer.no(
                        "The join token has reached its usage limit of %d. Create a new one with 'moor cluster token'."
                                .formatted(token.uses())));
    }

    /** Where expiry does not retire the lost certificate, a new name must. */
    private String readmitted(String name) {
        return renewsExpired() ? CertificateName.parse(name).next() : name;
    }

    boolean renewsExpired() {
        return renewsExpired.getAsBoolean();
    }

    /** Issues the next certificate, unless the agent was marked gone or readmitted with another certificate. */
    public Answer renew(String name, String publicKey, String address, Decided decided, Instant now) {
        var agents = holders(name, decided);
        if (!agents.isEmpty() && agents.stream().allMatch(AdmittedAgent::gone)) {
            return Answer.no(
                    "The agent with the certificate '%s' was marked gone. Join with an empty data directory and a new token."
                            .formatted(name));
        }
        return agents.stream()
                        .allMatch(agent ->
                                CertificateName.matches(name, agent.identity().orElseThrow()))
                ? issue(key(publicKey), name, address, now)
                : Answer.no(replaced(name));
    }

    /** Also rejects an unknown name, once the registry may have deleted the record that marked it gone. */
    Answer renewExpired(String name, String publicKey, String address, Decided decided, Instant now) {
        long gone =
                decided.agents().values().stream().filter(AdmittedAgent::gone).count();
        return gone >= Decided.GONE_MAX && holders(name, decided).isEmpty()
                ? Answer.no(
                        "Cannot renew the expired certificate '%s': no agent has it. Join with an empty data directory and a new token."
                                .formatted(name))
                : renew(name, publicKey, address, decided, now);
    }

    static String replaced(String name) {
        return "Cannot renew the certificate '%s': it was replaced by a later one. %s"
                .formatted(name, io.moorage.trust.Readmission.ADVICE);
    }

    private static List<AdmittedAgent> holders(String name, Decided decided) {
        var base = CertificateName.parse(name).base();
        return decided.agents().values().stream()
                .filter(agent -> agent.identity()
                        .filter(own -> own.startsWith(base) && CertificateName.matches(own, base))
                        .isPresent())
                .toList();
    }

    private synchronized Optional<String> take(JoinToken token, PublicKey key, Decided decided, Instant now) {
        given.keySet().removeIf(other -> !other.expires().isAfter(now));
        var names = given.computeIfAbsent(token, any -> new HashSet<>());
        var used = new HashSet<>(names);
        var prefix = token.baseId() + "-";
        decided.agents().values().stream()
                .flatMap(agent -> agent.identity().stream())
                .filter(name -> name.startsWith(prefix))
                .map(name -> CertificateName.parse(name).base())
                .forEach(used::add);
        // The name follows from the key, so an agent that repeats a request after a timeout uses the token only once.
        var bytes = trust.secret().derive("agent name " + HexFormat.of().formatHex(key.getEncoded()));
        var name = prefix + HexFormat.of().formatHex(bytes, 0, NAME_BYTES);
        if (used.size() >= token.uses() && !used.contains(name)) {
            return Optional.empty();
        }
        names.add(name);
        return Optional.of(name);
    }

    private Answer issue(PublicKey key, String name, String address, Instant now) {
        var peer = new Peer(PeerRole.AGENT, name);
        return new Answer(Optional.of(trust.authority().issue(key, peer, trust.namesOf(address), now)), "");
    }

    private static PublicKey key(String base64) {
        try {
            return KeyFactory.getInstance("EC")
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(base64)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Invalid public key: expected a base64-encoded P-256 key in X.509 format.", e);
        }
    }
}
