package io.moorage.master.outbound;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.IoEvent.FailureCause;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.WebhookGrant;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.UrlPattern;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.state.ClusterState;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.Peers;
import io.moorage.trust.outbound.AddressGuard;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Delivers notifications to the destinations that the current launch policy grants. No result reveals a secret URL. Thread-safe. */
public final class WebhookSender {

    /** Reads the value of a secret. Blocks. */
    @FunctionalInterface
    public interface SecretValues {
        Blob read(SecretId id) throws IOException;
    }

    private final Supplier<LaunchPolicy> policy;
    private final SecretValues secrets;
    private final AddressGuard guard;

    public WebhookSender(
            Supplier<LaunchPolicy> policy, SecretValues secrets, Peers masters, Supplier<ClusterState> state) {
        this(
                policy,
                secrets,
                new AddressGuard(
                        InetAddress::getAllByName,
                        () -> Stream.concat(
                                masters.members().stream().map(MasterAddress::host), agentHosts(state.get()))));
    }

    WebhookSender(Supplier<LaunchPolicy> policy, SecretValues secrets, AddressGuard guard) {
        this.policy = policy;
        this.secrets = secrets;
        this.guard = guard;
    }

    /** The registry has only the hostname of an agent that has not registered with this leader. */
    private static Stream<String> agentHosts(ClusterState state) {
        return state.decided().agents().values().stream()
                .filter(agent -> !agent.gone())
                .map(agent ->
                        state.live().agent(agent).map(live -> live.info().ip()).orElse(agent.hostname()));
    }

    /** Blocks. */
    IoEvent send(IoCall.SendHttp call, WebhookGrant grant) {
        var text = call.url();
        var secret = grant.urlSecret().map(name -> new SecretId(grant.role(), name));
        if (secret.isPresent()) {
            try {
                text = secrets.read(secret.get()).toUtf8().strip();
            } catch (IOException missing) {
                return new IoEvent.HttpFailed(
                        call.id(),
                        FailureCause.CONNECTION,
                        "Cannot read %s: %s.".formatted(secret.get(), missing.getMessage()));
            }
        }
        var url = UrlPattern.parseUrl(text);
        var shown = secret.map(id -> "the URL in " + id)
                .or(() -> url.map(known -> "the URL at " + known.getRawAuthority()))
                .orElse("the URL");
        return url.map(known -> post(call, grant, known, shown))
                .orElseGet(() -> new IoEvent.HttpFailed(
                        call.id(),
                        FailureCause.INVALID,
                        "Cannot notify %s: it must be an http or https URL without a user name or fragment."
                                .formatted(shown)));
    }

    private IoEvent post(IoCall.SendHttp call, WebhookGrant grant, URI url, String shown) {
        var grants = policy.get().notifyGrants(grant.role());
        var denied = "Launch policy rule 'notify' of role '%s' does not allow %s"
                .formatted(grant.role().value(), shown);
        if (grants.stream().noneMatch(pattern -> pattern.allows(url))) {
            return new IoEvent.HttpFailed(
                    call.id(), FailureCause.NOT_ALLOWED, denied + ". Ask an operator to grant it.");
        }
        try {
            var addresses = guard.allowed(url, grants);
            if (addresses.isEmpty()) {
                return new IoEvent.HttpFailed(
                        call.id(),
                        FailureCause.NOT_ALLOWED,
                        denied
                                + ", because it has a loopback, link-local or cluster address. Ask an operator to grant the URL with that IP address too.");
            }
            int status = PinnedPost.send(url, addresses, call.body().toBytes());
            return new IoEvent.HttpResponded(call.id(), new Response(status, Map.of(), Blob.EMPTY));
        } catch (IOException | IllegalArgumentException failure) {
            // The exception's message may quote the host.
            var cause = grant.urlSecret().isPresent() ? failure.getClass().getSimpleName() : failure.toString();
            return new IoEvent.HttpFailed(
                    call.id(), FailureCause.CONNECTION, "Cannot reach %s: %s".formatted(shown, cause));
        }
    }
}
