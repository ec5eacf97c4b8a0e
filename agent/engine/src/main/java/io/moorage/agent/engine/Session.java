package io.moorage.agent.engine;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.link.Capabilities;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.RegistryPosition;
import io.moorage.link.RunningExecutor;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.previous.PreviousRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * The one link to a master, from HELLO to REGISTERED. The agent refuses what an older leadership or another cluster says, and
 * composes the list of its tasks only after it has heard whom it lists them for (docs/contributing/consistency.md, section 6).
 */
final class Session {
    private enum Phase {
        CLOSED,
        GREETED,
        /** The master is outdated, and is ignored until the link closes. */
        AHEAD,
        LISTED,
        REGISTERED
    }

    private final List<ToMaster> corrections = new ArrayList<>();
    private final TaskList taskList;
    private final EstimateReports reports = new EstimateReports();
    private Optional<ReclaimEstimate> estimate = Optional.empty();
    private boolean masterAcceptsCheckIns;
    private AgentInfo info;
    private Optional<Long> nonce = Optional.empty();
    private Phase phase = Phase.CLOSED;
    private OptionalLong linkId = OptionalLong.empty();

    Session(AgentConfig config, TaskList taskList) {
        this.taskList = taskList;
        info = config.info();
    }

    /** Returns whether the link was closed: a master receives the agent's description only when it registers. */
    boolean advertise(Turn turn, UnaryOperator<AgentInfo> change) {
        var changed = change.apply(info);
        boolean outdated = !changed.equals(info) && sentLastRegistration(turn);
        info = changed;
        if (outdated) {
            close(turn, "Registering again because the agent's runtimes or plugins changed.");
        }
        return outdated;
    }

    /** Returns whether the link was closed: a master receives the resources only when the agent registers. */
    boolean advertiseResources(Turn turn) {
        info = info.with(turn.image().resources());
        boolean outdated = sentLastRegistration(turn);
        if (outdated) {
            close(turn, "Registering again because the agent's resources changed to %s.".formatted(info.resources()));
        }
        return outdated;
    }

    /** An agent without an ID registers again on the same link once it has one. */
    private boolean sentLastRegistration(Turn turn) {
        return (phase == Phase.LISTED || phase == Phase.REGISTERED)
                && turn.image().agentId().isPresent();
    }

    AgentInfo info() {
        return info;
    }

    void start(long entropy) {
        nonce = Optional.of(entropy);
    }

    boolean registered() {
        return phase == Phase.REGISTERED;
    }

    boolean acceptsCheckIns() {
        return registered() && masterAcceptsCheckIns;
    }

    boolean is(long id) {
        return linkId.isPresent() && linkId.getAsLong() == id;
    }

    void send(Turn turn, ToMaster message) {
        linkId.ifPresent(id -> turn.order(new AgentOutput.Send(id, message)));
    }

    void open(Turn turn, long id) {
        if (linkId.isPresent() && !is(id)) {
            close(turn, "Replaced by a newer connection.");
        }
        linkId = OptionalLong.of(id);
        phase = Phase.GREETED;
        send(turn, new ToMaster.Hello(LinkProtocol.VERSION, info.version()));
    }

    void closed() {
        linkId = OptionalLong.empty();
        phase = Phase.CLOSED;
    }

    /** Closes the link from this side. */
    void close(Turn turn, String sentence) {
        linkId.ifPresent(id -> turn.order(new AgentOutput.CloseLink(id, sentence)));
        closed();
    }

    /** Whether a frame of this epoch may be heard; if not, the link is closed with the reason. */
    boolean admits(Turn turn, Epoch epoch, ToAgent message) {
        if (message instanceof ToAgent.Leading leading && PreviousRelease.isOlder(leading.capabilities())) {
            var error = PreviousRelease.tooOld("The leading master");
            turn.note(error);
            close(turn, error);
            return false;
        }
        if (message instanceof ToAgent.Leading leading
                && phase == Phase.GREETED
                && isAheadOf(turn.image(), epoch, leading)) {
            var sentence = "This master's registry lacks changes that the agent has seen. See 'moor restore --status'.";
            turn.note(sentence);
            var seen = turn.image().epoch().orElseThrow();
            if (epoch.term() >= seen.term()
                    && !turn.image().position().equals(Optional.of(RegistryPosition.UNREACHABLE))) {
                turn.journal(new JournalRecord.EpochSeen(seen, Optional.of(RegistryPosition.UNREACHABLE)));
            }
            send(turn, new ToMaster.RegistryBehind(turn.image().agentId().orElseThrow()));
            // The master closes the link. A close from this side could overtake the report.
            phase = Phase.AHEAD;
        }
        if (phase == Phase.AHEAD) {
            return false;
        }
        var refusal = refusal(turn.image(), epoch, message);
        refusal.ifPresent(sentence -> {
            turn.note(sentence);
            close(turn, sentence);
        });
        return refusal.isEmpty();
    }

    /** A master that was merely replaced looks the same. It cannot commit the hold that the report causes. */
    private static boolean isAheadOf(AgentImage image, Epoch epoch, ToAgent.Leading leading) {
        var seen = image.epoch().filter(known -> known.clusterId().equals(epoch.clusterId()));
        return image.agentId().isPresent()
                && seen.isPresent()
                && leading.start().isPresent()
                && (epoch.term() < seen.get().term()
                        || image.position()
                                .filter(own -> own.isLostAt(leading.start().get()))
                                .isPresent());
    }

    private Optional<String> refusal(AgentImage image, Epoch epoch, ToAgent message) {
        if (image.epoch()
                .filter(known -> ClusterLineage.succeeds(known.clusterId(), epoch.clusterId()))
                .isPresent()) {
            return Optional.of(
                    "This master belongs to cluster '%s', which a later restore has replaced. Stop this master."
                            .formatted(epoch.clusterId().value()));
        }
        var own = image.clusterId()
                .filter(id -> !id.equals(epoch.clusterId()) && !ClusterLineage.succeeds(epoch.clusterId(), id));
        if (own.isPresent()) {
            return Optional.of(
                    "Agent '%s' belongs to cluster '%s', but this master belongs to cluster '%s'. Point the agent at its own masters, or start it with an empty data directory to join the other cluster."
                            .formatted(
                                    image.agentId().map(id -> id.value()).orElse(""),
                                    own.orElseThrow().value(),
                                    epoch.clusterId().value()));
        }
        var seen = image.epoch().filter(known -> known.clusterId().equals(epoch.clusterId()));
        if (seen.isPresent() && epoch.term() < seen.orElseThrow().term()) {
            return Optional.of(
                    "This master is the leader for term %d, but the agent has already seen a leader for term %d."
                            .formatted(epoch.term(), seen.orElseThrow().term()));
        }
        boolean introduces = message instanceof ToAgent.Leading
                || message instanceof ToAgent.Refused
                || message instanceof ToAgent.Ping;
        if (!introduces && !image.epoch().equals(Optional.of(epoch))) {
            return Optional.of("This master sent a message in term %d before announcing its leadership for that term."
                    .formatted(epoch.term()));
        }
        return Optional.empty();
    }

    /** A master introduced itself: from here on older ones are refused, and this one gets the list. */
    void leading(Turn turn, Epoch epoch, ToAgent.Leading message, String bootId) {
        masterAcceptsCheckIns = message.capabilities().contains(Capabilities.WITNESSES);
        boolean known = turn.image().epoch().equals(Optional.of(epoch));
        if (known && phase != Phase.GREETED) {
            return;
        }
        if (!known) {
            turn.journal(new JournalRecord.EpochSeen(epoch, message.start()));
        }
        phase = Phase.LISTED;
        list(turn, bootId);
    }

    /** A ping with the number 0 only carries news. */
    void pinged(Turn turn, Epoch epoch, ToAgent.Ping ping) {
        var image = turn.image();
        if (phase != Phase.GREETED
                && image.epoch().equals(Optional.of(epoch))
                && ping.position().isPresent()
                && !ping.position().equals(image.position())) {
            turn.journal(new JournalRecord.EpochSeen(epoch, ping.position()));
        }
        if (ping.number() != 0) {
            send(turn, new ToMaster.Pong(ping.number(), Optional.empty()));
        }
    }

    private void list(Turn turn, String bootId) {
        corrections.clear();
        var image = turn.image();
        send(
                turn,
                taskList.registration(
                        turn,
                        tasks -> new ToMaster.Register(
                                image.agentId(),
                                image.clusterId(),
                                bootId,
                                info,
                                image.agentVersion(),
                                image.converted(),
                                image.drain(),
                                tasks,
                                image.heldExecutors().stream()
                                        .map(executor -> new RunningExecutor(
                                                executor.key().frameworkId(),
                                                executor.terms().role().orElse(Role.DEFAULT),
                                                executor.info()))
                                        .toList(),
                                image.agentId().isEmpty() ? nonce : Optional.empty())));
    }

    /** Keeps the id for life, and registers again with it. Said twice, it is heard once. */
    void named(Turn turn, Epoch epoch, ToAgent.Named message, String bootId) {
        if (phase == Phase.LISTED && turn.image().agentId().isEmpty()) {
            turn.journal(new JournalRecord.AgentNamed(message.agentId(), epoch.clusterId()));
            list(turn, bootId);
        }
    }

    /** Returns whether the agent is registered now and was not before. */
    boolean registered(Turn turn, ToAgent.Registered message) {
        if (phase != Phase.LISTED) {
            return false;
        }
        var own = turn.image().agentId();
        if (!own.equals(Optional.of(message.agentId()))) {
            var sentence = "This master identifies the agent as '%s', but the agent ID is '%s' and cannot change."
                    .formatted(
                            message.agentId().value(), own.map(AgentId::value).orElse(""));
            turn.note(sentence);
            close(turn, sentence);
            return false;
        }
        // Until now, the old cluster ID told a restored master to adopt this agent's volumes.
        var cluster = turn.image().epoch().orElseThrow().clusterId();
        if (!turn.image().clusterId().equals(Optional.of(cluster))) {
            turn.journal(new JournalRecord.AgentNamed(message.agentId(), cluster));
            turn.note("Joined the restored cluster '%s'.".formatted(cluster.value()));
        }
        phase = Phase.REGISTERED;
        corrections.forEach(correction -> send(turn, correction));
        reports.reset();
        estimate.ifPresent(newest -> report(turn, newest));
        return true;
    }

    /** Sends an estimate if it is worth a message, and keeps it for the next registration. */
    void report(Turn turn, ReclaimEstimate newest) {
        estimate = Optional.of(newest);
        if (registered()) {
            reports.next(newest, turn.now()).ifPresent(report -> send(turn, new ToMaster.ReclaimReport(report)));
        }
    }

    /** Reports a change to the registered state. Without a connection, the next registration includes the change. */
    void correct(Turn turn, ToMaster message) {
        if (phase == Phase.REGISTERED) {
            send(turn, message);
        } else if (phase == Phase.LISTED) {
            corrections.add(message);
        }
    }
}
