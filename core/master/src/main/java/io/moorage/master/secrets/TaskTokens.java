package io.moorage.master.secrets;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.TaskToken;
import io.moorage.api.TokenScope;
import io.moorage.engine.state.LiveTask;
import io.moorage.master.identity.TokenHoldingTask;
import io.moorage.master.identity.Tokens;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig;
import io.moorage.trust.Certificates;
import io.moorage.trust.MasterTrust;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Signs the tokens of tasks, and adds what a client needs to reach the masters. */
public record TaskTokens(
        Tokens tokens,
        Supplier<Duration> configuredTtl,
        Optional<MasterTrust> trust,
        HttpConfig http,
        Supplier<List<MasterAddress>> members) {
    /** Agents poll every five seconds, and begin up to ten seconds after a task has started. */
    private static final Duration TTL_MIN = Duration.ofSeconds(20);

    /** Identifies the signing key, which masters without a cluster secret do not share. */
    int signer() {
        return tokens.derive("signer").hashCode();
    }

    Blob issue(AgentId agentId, LiveTask task, TokenScope scope) {
        var holder = new TokenHoldingTask(scope, task.role(), agentId, task.key());
        return new TaskToken(
                        tokens.renewed(holder.text(), Instant.now().plus(ttl())),
                        trust.map(known -> Certificates.pem(known.authority().certificate()))
                                .orElse(""),
                        masters().stream()
                                .map(master -> (trust.isPresent() ? "https://" : "http://") + master)
                                .collect(Collectors.joining(",")))
                .encode();
    }

    /** A single master that listens on all addresses may know itself only by its loopback address. */
    private List<MasterAddress> masters() {
        var all = members.get();
        boolean onlyLoopback = all.size() == 1
                && !http.host().equals(http.localHost())
                && all.getFirst().host().equals(http.localHost());
        return onlyLoopback
                ? List.of(new MasterAddress(http.hostname(), all.getFirst().port()))
                : all;
    }

    Duration ttl() {
        return Collections.max(List.of(configuredTtl.get(), TTL_MIN));
    }
}
