package io.moorage.master.agents;

import io.moorage.master.peers.Peers;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the leadership over when this leader loses most agents, because the fault may be in its own network. A successor
 * counts only the agents that it loses itself, so agents that are really gone cause at most two elections.
 */
public final class AgentLossWatch {
    private static final Logger LOG = LoggerFactory.getLogger(AgentLossWatch.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    private final AgentLinks links;
    private final Peers peers;
    private final Runnable handOver;
    private long nextAttemptNanos = System.nanoTime();

    /** @param handOver may block */
    public AgentLossWatch(AgentLinks links, Peers peers, Runnable handOver) {
        this.links = links;
        this.peers = peers;
        this.handOver = handOver;
    }

    public void start() {
        links.vertx().setTimer(Math.max(100, links.config().pingInterval().toMillis() / 5), timer -> {
            start();
            check();
        });
    }

    private void check() {
        var loop = links.loop();
        var published = loop.published();
        if (!published.leads() || peers.others().isEmpty() || System.nanoTime() - nextAttemptNanos < 0) {
            return;
        }
        var loss = AgentLoss.of(
                published.state(),
                id -> links.sessionOf(id).filter(AgentSession::isQuiet).isPresent(),
                loop.startPosition().leaderSince(),
                Instant.now().minus(loop.config().agentAwayMax().dividedBy(2)));
        if (loss.isMajority()) {
            nextAttemptNanos = System.nanoTime() + RETRY_AFTER.toNanos();
            LOG.warn(
                    "This leader has lost {} of {} agents. It hands over, because another master may still reach them.",
                    loss.lost(),
                    loss.total());
            Thread.ofVirtual().name("hand-over").start(handOver);
        }
    }
}
