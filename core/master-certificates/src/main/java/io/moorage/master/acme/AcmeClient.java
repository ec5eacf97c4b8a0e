package io.moorage.master.acme;

import io.moorage.api.Role;
import io.moorage.protocol.api.AcmeApi;
import java.io.IOException;
import java.io.StringWriter;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Challenge;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeUnauthorizedException;

/** Orders certificates, each for one host name or wildcard, and with a new key. Thread-safe. */
public final class AcmeClient {
    private static final Duration ORDER_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_PAUSE = Duration.ofMillis(250);
    private static final int POLL_STEPS_MAX = 12;

    private final AcmeConfig config;
    private final AcmeChallenges challenges;

    /** The result of an order. */
    public sealed interface Outcome {}

    /** The chain and its private key. */
    public record Issued(String pem) implements Outcome {
        @Override
        public String toString() {
            return "Issued[redacted]";
        }
    }

    /**
     * An order that gave no certificate.
     *
     * @param allHosts whether {@code retryAfter} applies to other host names too
     */
    public record Failed(String cause, Optional<Instant> retryAfter, boolean allHosts) implements Outcome {
        public Failed(String cause) {
            this(cause, Optional.empty(), false);
        }
    }

    /** The place of the account's key. */
    public interface AccountKey {
        /** Creates and stores a key if there is none. */
        KeyPair get() throws IOException, InterruptedException;

        void discard();
    }

    /** The records of DNS challenges. */
    public interface Records {
        /** Returns when the name servers have the record. */
        void publish(TxtRecord record) throws DnsException, IOException, InterruptedException;

        /** A failure does not fail the order. */
        void remove(TxtRecord record) throws InterruptedException;
    }

    private interface Validation {
        void run(Authorization authorization) throws AcmeException, DnsException, IOException, InterruptedException;
    }

    public AcmeClient(AcmeConfig config, AcmeChallenges challenges) {
        this.config = config;
        this.challenges = challenges;
    }

    public static KeyPair newKey() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime lacks the curve P-256.", e);
        }
    }

    /** Blocks. Only ingresses that serve the role get the challenge. */
    public Outcome order(String host, Role role, AccountKey account) throws InterruptedException {
        return order(host, account, ORDER_TIMEOUT, authorization -> validateByHttp(authorization, host, role));
    }

    /** Blocks. */
    public Outcome orderWildcard(String wildcard, DnsChallenge dns, Records records, AccountKey account)
            throws InterruptedException {
        return order(
                wildcard,
                account,
                ORDER_TIMEOUT.plus(dns.timeMax()),
                authorization -> validateByDns(authorization, wildcard, dns, records));
    }

    private Outcome order(String host, AccountKey account, Duration timeout, Validation validation)
            throws InterruptedException {
        try (var transport = new AcmeTransport(config.authorities(), timeout)) {
            boolean loggedIn = false;
            try {
                var login = login(new Session(config.directory(), transport), account);
                loggedIn = true;
                return issue(login, host, validation);
            } catch (DnsException e) {
                return new Failed(String.valueOf(e.getMessage()));
            } catch (AcmeException | IOException | RuntimeException e) {
                return new Failed(
                        transport.timedOut()
                                ? "the ACME service did not finish within %d s".formatted(timeout.toSeconds())
                                : describe(e),
                        transport.retryAfter(),
                        !loggedIn || transport.overloaded());
            }
        }
    }

    /**
     * Registers the key, which returns its account if it has one (RFC 8555, section 7.3.1). No account URL is stored, so
     * another service, or one that has lost the account, needs no special case. The lock prevents duplicate accounts.
     */
    private synchronized Login login(Session session, AccountKey key)
            throws AcmeException, IOException, InterruptedException {
        var builder = new AccountBuilder().agreeToTermsOfService().useKeyPair(key.get());
        config.email().ifPresent(builder::addEmail);
        try {
            return builder.createLogin(session);
        } catch (AcmeUnauthorizedException deactivated) {
            key.discard();
            throw deactivated;
        }
    }

    private Issued issue(Login login, String host, Validation validation)
            throws AcmeException, DnsException, IOException, InterruptedException {
        var order = login.newOrder().domain(host).create();
        for (var authorization : order.getAuthorizations()) {
            if (authorization.getStatus() != Status.VALID) {
                validation.run(authorization);
            }
        }
        var key = newKey();
        if (await(order) == Status.READY) {
            order.execute(key);
        }
        if (await(order) != Status.VALID) {
            throw new AcmeException(order.getError().map(Problem::toString).orElse("the order was rejected"));
        }
        var pem = new StringWriter();
        order.getCertificate().writeCertificate(pem);
        try (var writer = new JcaPEMWriter(pem)) {
            writer.writeObject(new JcaPKCS8Generator(key.getPrivate(), null));
        }
        return new Issued(pem.toString());
    }

    private void validateByHttp(Authorization authorization, String host, Role role)
            throws AcmeException, InterruptedException {
        var challenge = authorization
                .findChallenge(Http01Challenge.class)
                .orElseThrow(() -> new AcmeException("the ACME service offers no HTTP challenge"));
        long added = challenges.add(
                role, new AcmeApi.AcmeChallenge(host, challenge.getToken(), challenge.getAuthorization()));
        try {
            while (!challenges.ready(added)) {
                Thread.sleep(POLL_PAUSE);
            }
            complete(authorization, challenge, "Check that the name's DNS records lead to port 80 of an ingress");
        } finally {
            challenges.remove(added);
        }
    }

    private static void validateByDns(Authorization authorization, String wildcard, DnsChallenge dns, Records records)
            throws AcmeException, DnsException, IOException, InterruptedException {
        var challenge = authorization
                .findChallenge(Dns01Challenge.class)
                .orElseThrow(() -> new AcmeException("the ACME service offers no DNS challenge"));
        var record = dns.recordFor(wildcard, challenge.getDigest());
        try {
            records.publish(record);
            complete(authorization, challenge, "Check that 'acme-dns-resolver' sees the same zone as the ACME service");
        } finally {
            records.remove(record);
        }
    }

    private static void complete(Authorization authorization, Challenge challenge, String advice)
            throws AcmeException, InterruptedException {
        if (challenge.getStatus() == Status.PENDING) {
            challenge.trigger();
        }
        if (await(authorization) != Status.VALID) {
            var cause = authorization.findChallenge(challenge.getClass()).flatMap(Challenge::getError);
            throw new AcmeException(
                    "%.350s. %s".formatted(cause.map(Problem::toString).orElse("the challenge failed"), advice));
        }
    }

    /** Polls until the service has decided, or the transport has reached its deadline. */
    private static Status await(PollableResource resource) throws AcmeException, InterruptedException {
        for (int step = 1; ; step = Math.min(step + 1, POLL_STEPS_MAX)) {
            var requested = resource.fetch()
                    .map(at -> Duration.between(Instant.now(), at))
                    .orElse(Duration.ZERO);
            var status = resource.getStatus();
            if (status != Status.PENDING && status != Status.PROCESSING) {
                return status;
            }
            if (requested.compareTo(ORDER_TIMEOUT) > 0) {
                throw new AcmeException("the ACME service has postponed the order");
            }
            Thread.sleep(Math.max(requested.toMillis(), step * POLL_PAUSE.toMillis()));
        }
    }

    private static String describe(Exception error) {
        var cause = error.getCause();
        if (cause instanceof SSLHandshakeException) {
            return "TLS to the ACME service failed (%s). Check --acme-ca and the master's clock"
                    .formatted(cause.getMessage());
        }
        if (cause instanceof IOException) {
            return "the ACME service is unreachable (%s)".formatted(cause);
        }
        return Objects.requireNonNullElse(error.getMessage(), error.toString())
                + (cause == null ? "" : ": " + cause.getMessage());
    }
}
