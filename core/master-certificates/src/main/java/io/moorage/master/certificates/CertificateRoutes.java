package io.moorage.master.certificates;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.engine.change.SecretId;
import io.moorage.master.certificates.NamedCertificates.Use;
import io.moorage.master.identity.Caller;
import io.moorage.master.secrets.SecretResolver;
import io.moorage.master.secrets.ValueCheck;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.CertificateApi;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only routes that return a part of a stored secret. The caller names a host, never a secret, and gets only the
 * chain and key of a certificate that an app names or the masters have ordered for that host, and that is valid for it.
 */
public final class CertificateRoutes implements Feature, ValueCheck {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRoutes.class);

    /** Longer than the pause between a proxy's attempts. */
    private static final Duration DENIAL_SHOWN_FOR = Duration.ofMinutes(2);

    private static final String NOT_GRANTED = "the launch policy rule 'proxy_hosts' does not allow the host name";

    private final MasterContext master;
    private final NamedCertificates named;
    private final CertificateSecrets secrets;
    private final AutomaticCertificates automatic;
    /** Its own threads, because they wait for the service framework and for secret stores. */
    private final WorkerExecutor workers;

    private final Map<String, Denial> denials = new ConcurrentHashMap<>();

    private record Denial(String message, Instant shownUntil) {}

    /**
     * A host name's key. The caller needs the right to the keys of all the roles, which are several if teams share the name.
     *
     * @param wildcard present if the key is that of an automatic wildcard
     */
    private record KeySource(Use use, List<Role> roles, Optional<String> wildcard, Callable<PemBundle> bundle) {}

    public CertificateRoutes(
            MasterContext master, NamedCertificates named, SecretResolver resolver, AutomaticCertificates automatic) {
        this.automatic = automatic;
        this.master = master;
        this.named = named;
        secrets = new CertificateSecrets(master.loop(), resolver);
        workers = master.vertx().createSharedWorkerExecutor("moorage-certificates", 4);
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(CertificateApi.LIST_CERTIFICATES, call -> {
            var app = call.query("app");
            workers.executeBlocking(() -> list(call.caller(), app), false)
                    .onSuccess(call::respond)
                    .onFailure(error -> fail(call, error));
        });
        routes.handle(CertificateApi.READ_CERTIFICATE_KEY, call -> {
            var host = call.query("host").orElse("").toLowerCase(Locale.ROOT);
            AuditLog.asked(call.context(), JsonObject.of("host", "%.253s".formatted(host)));
            workers.executeBlocking(() -> keySource(call.caller(), host), false)
                    .onSuccess(found -> found.ifPresentOrElse(
                            source -> sendKey(call, source),
                            () -> Answers.refuse(
                                    call.context(), 404, "No workload names a certificate for this host name.")))
                    .onFailure(error -> fail(call, error));
        });
    }

    /** Rejects a value that no host name can use, or that one of them cannot use although it can use the current one. */
    @Override
    public Future<Optional<String>> problem(SecretId id, Blob value) {
        return workers.executeBlocking(() -> replacementProblem(id, value), false)
                .otherwise(error -> {
                    // Secrets must not depend on the service framework. Proxies still get no invalid certificate.
                    LOG.debug("Cannot find out whether {} is a certificate.", id, error);
                    return Optional.empty();
                });
    }

    private Optional<String> replacementProblem(SecretId id, Blob value) throws IOException {
        var uses = named.list(Requester.UNRESTRICTED).stream()
                .filter(use -> use.secret().equals(id))
                .toList();
        if (uses.isEmpty()) {
            return Optional.empty();
        }
        var now = Instant.now();
        try {
            var chain = PemBundle.parse(value.toUtf8()).chain();
            boolean useful =
                    uses.stream().anyMatch(use -> chain.problem(use.host(), now).isEmpty());
            return uses.stream()
                    .filter(use -> !useful
                            || secrets.inspect(id, now).problem(use.host(), now).isEmpty())
                    .flatMap(use -> chain.problem(use.host(), now).map(cause -> rejection(use, cause)).stream())
                    .findFirst();
        } catch (PemBundle.InvalidException e) {
            return Optional.of(rejection(uses.getFirst(), String.valueOf(e.getMessage())));
        }
    }

    private List<Use> uses(Caller caller) throws IOException {
        var authority = master.authority();
        return named.isOpenTo(caller, authority) ? named.list(authority.requester(caller)) : List.of();
    }

    private CertificateApi.CertificateList list(Caller caller, Optional<String> app) throws IOException {
        var now = Instant.now();
        denials.values().removeIf(denial -> denial.shownUntil().isBefore(now));
        var all = new ArrayList<>(uses(caller).stream()
                .filter(use -> app.map(use.app()::equals).orElse(true))
                .map(use -> describe(use, now))
                .toList());
        for (var host : automatic.hostsOf(caller)) {
            host.claims().stream()
                    .filter(claim -> caller.within(claim.role())
                            && app.map(claim.app()::equals).orElse(true))
                    .forEach(claim -> all.add(describe(host, claim, caller)));
        }
        return new CertificateApi.CertificateList(all);
    }

    private CertificateApi.HostCertificate describe(AutomaticHost host, AutomaticHost.Claim claim, Caller caller) {
        var served = automatic.served(host);
        var chain = automatic.validChain(served);
        var status = automatic.describe(host, caller);
        return new CertificateApi.HostCertificate(
                host.name(),
                claim.app(),
                claim.role().value(),
                served.secret().name(),
                chain.isPresent() ? Optional.empty() : Optional.of(status.message()),
                chain.map(CertificateChain::digest),
                chain.map(CertificateChain::subject),
                chain.map(CertificateChain::serial),
                chain.map(CertificateChain::notAfter),
                Optional.ofNullable(denials.get(host.name())).map(Denial::message),
                Optional.of(status));
    }

    private CertificateApi.HostCertificate describe(Use use, Instant now) {
        var reading = secrets.inspect(use.secret(), now);
        var problem = use.granted() ? reading.problem(use.host(), now) : Optional.of(NOT_GRANTED);
        var chain = reading.chain().filter(any -> problem.isEmpty());
        return new CertificateApi.HostCertificate(
                use.host(),
                use.app(),
                use.secret().role().value(),
                use.secret().name(),
                problem.map(cause -> unusable(use, cause)),
                chain.map(CertificateChain::digest),
                chain.map(CertificateChain::subject),
                chain.map(CertificateChain::serial),
                chain.map(CertificateChain::notAfter),
                Optional.ofNullable(denials.get(use.host())).map(Denial::message),
                Optional.empty());
    }

    private Optional<KeySource> keySource(Caller caller, String host) throws IOException {
        for (var use : uses(caller)) {
            if (use.host().equals(host)) {
                return Optional.of(new KeySource(
                        use, List.of(use.secret().role()), Optional.empty(), () -> secrets.read(use.secret())));
            }
        }
        return automatic.hostsOf(caller).stream()
                .filter(one -> one.name().equals(host))
                .findFirst()
                .map(one -> {
                    boolean granted = master.authority()
                            .requester(caller)
                            .rules(one.role())
                            .map(rules -> rules.allowsProxyHost(host))
                            .orElse(true);
                    var served = automatic.served(one);
                    return new KeySource(
                            new Use(host, one.claims().getFirst().app(), served.secret(), granted),
                            one.claims().stream().map(AutomaticHost.Claim::role).toList(),
                            Optional.of(served)
                                    .filter(AutomaticHost::isWildcard)
                                    .map(AutomaticHost::name),
                            () -> automatic.bundle(served));
                });
    }

    private void sendKey(Call<Empty, CertificateApi.CertificateKey> call, KeySource source) {
        var use = source.use();
        var context = call.context();
        var role = use.secret().role();
        AuditLog.asked(
                context, JsonObject.of("host", use.host(), "name", use.secret().name(), "role", role.value()));
        var denied = denial(call.caller(), source);
        if (!source.roles().stream().allMatch(call.caller()::within)) {
            Answers.refuse(
                    context,
                    403,
                    "Cannot read the key: another role uses the host name too. Use the cluster's ingress.");
        } else if (denied.isPresent()) {
            denials.put(use.host(), new Denial(denied.get(), Instant.now().plus(DENIAL_SHOWN_FOR)));
            Answers.refuse(context, 403, denied.get());
        } else if (!use.granted()) {
            Answers.refuse(context, 403, unusable(use, NOT_GRANTED));
        } else {
            workers.executeBlocking(() -> key(source, source.bundle().call()), false)
                    .onSuccess(key -> {
                        denials.remove(use.host());
                        context.response().putHeader("cache-control", "no-store");
                        call.respond(key);
                    })
                    .onFailure(error -> {
                        if (error instanceof PemBundle.InvalidException) {
                            Answers.refuse(context, 409, unusable(use, String.valueOf(error.getMessage())));
                        } else {
                            context.fail(error);
                        }
                    });
        }
    }

    private Optional<String> denial(Caller caller, KeySource source) {
        var principal = caller.principal().orElse("anonymous");
        return source.roles().stream()
                .filter(role -> !master.authority().readsCertificateKeys(caller, role))
                .findFirst()
                .map(role ->
                        "'%s' may not read the certificate keys of role '%s'. Add a rule to the ACL 'read_certificate_keys'."
                                .formatted(principal, role.value()))
                .or(() -> source.wildcard()
                        .filter(wildcard -> !readsWildcard(caller, source.roles(), wildcard))
                        .map(wildcard ->
                                "'%s' may not read the key of '%s'. That needs the whole wildcard in 'proxy_hosts', and a token that is not an environment's. Use the cluster's ingress."
                                        .formatted(principal, wildcard)));
    }

    /** A token without a role limit is a team's too if the ACL gives it only some roles' keys. */
    private boolean readsWildcard(Caller caller, List<Role> roles, String wildcard) {
        var requester = master.authority().requester(caller);
        return (!requester.confined() && master.authority().readsCertificateKeys(caller, AcmeSecrets.ROLE))
                || roles.stream().allMatch(role -> Wildcards.grantsKey(requester, role, wildcard));
    }

    private static CertificateApi.CertificateKey key(KeySource source, PemBundle bundle)
            throws PemBundle.InvalidException {
        var chain = bundle.chain();
        var problem = chain.problem(source.use().host(), Instant.now());
        if (problem.isPresent()) {
            throw new PemBundle.InvalidException(problem.get());
        }
        var key = Base64.getEncoder().encodeToString(bundle.key().getEncoded());
        return new CertificateApi.CertificateKey(
                source.roles().getFirst().value(), chain.digest(), chain.encoded(), key);
    }

    private static String unusable(Use use, String cause) {
        return "Cannot use %s for host name '%s': %s.".formatted(use.secret(), use.host(), cause);
    }

    private static String rejection(Use use, String cause) {
        return "%s '%s' names it as its certificate, so it was not changed.".formatted(unusable(use, cause), use.app());
    }

    static void fail(Call<?, ?> call, Throwable error) {
        if (error instanceof IOException) {
            Answers.later(call.context(), String.valueOf(error.getMessage()));
        } else {
            call.context().fail(error);
        }
    }
}
