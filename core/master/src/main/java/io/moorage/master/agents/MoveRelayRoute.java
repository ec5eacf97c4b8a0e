package io.moorage.master.agents;

import io.moorage.engine.state.CertificateName;
import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.MoveProtocol.Side;
import io.moorage.link.volume.NamedVolume;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.master.server.WebSockets;
import io.moorage.protocol.api.AgentLinkApi;
import io.vertx.ext.web.RoutingContext;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Admits the holder and the target of a volume's current move to its relay, because agents cannot reach each other. */
final class MoveRelayRoute implements Feature {
    /** Each relay normally buffers at most one window, which is 2 MiB. */
    static final int RELAYS_MAX = 128;

    private final Map<Attempt, MoveRelay> relays = new HashMap<>();
    private final AgentLinks links;
    private final AgentEntrance entrance;

    private record Attempt(String volumeId, String moveId) {}

    MoveRelayRoute(AgentLinks links, AgentEntrance entrance) {
        this.links = links;
        this.entrance = entrance;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(AgentLinkApi.RELAY_VOLUME_MOVE, this::connect);
    }

    private void connect(RoutingContext context) {
        var request = context.request();
        Optional<String> identity;
        try {
            identity = entrance.enter(request);
        } catch (CertificateException e) {
            Answers.message(context.response(), 403, String.valueOf(e.getMessage()));
            return;
        }
        var attempt = new Attempt(request.getParam("volume", ""), request.getParam("move", ""));
        var side = Stream.of(Side.values())
                .filter(named -> named.text().equals(request.getParam("side")))
                .filter(named -> admits(attempt, named, identity))
                .findAny();
        if (side.isEmpty()) {
            Answers.message(context.response(), 403, "The agent is not that side of the volume's current move.");
            return;
        }
        var relay = relay(attempt);
        WebSockets.accept(
                context,
                "volume move",
                relay.isPresent(),
                socket -> relay.orElseThrow().join(side.get(), socket));
    }

    private boolean admits(Attempt attempt, Side side, Optional<String> identity) {
        return moving(attempt)
                .flatMap(volume ->
                        side == Side.SOURCE ? volume.holder() : volume.move().map(NamedVolume.Move::target))
                .flatMap(links.loop().published().state().decided()::agent)
                .filter(agent -> identity.isEmpty()
                        || agent.identity()
                                .filter(own -> CertificateName.matches(identity.get(), own))
                                .isPresent())
                .isPresent();
    }

    private Optional<NamedVolume> moving(Attempt attempt) {
        var published = links.loop().published();
        return published
                .state()
                .decided()
                .volumes()
                .find(attempt.volumeId())
                .filter(volume -> published.leads()
                        && volume.move().map(NamedVolume.Move::id).equals(Optional.of(attempt.moveId())));
    }

    private synchronized Optional<MoveRelay> relay(Attempt attempt) {
        if (!relays.containsKey(attempt) && relays.size() < RELAYS_MAX) {
            var relay = new MoveRelay();
            relays.put(attempt, relay);
            links.vertx().setPeriodic(MoveProtocol.HEARTBEAT_INTERVAL.toMillis(), timer -> tick(attempt, relay, timer));
        }
        return Optional.ofNullable(relays.get(attempt));
    }

    private synchronized void tick(Attempt attempt, MoveRelay relay, long timer) {
        if (moving(attempt).isPresent()) {
            relay.tick();
        } else {
            links.vertx().cancelTimer(timer);
            relays.remove(attempt);
            relay.end("the move has ended, or the leader has changed");
        }
    }
}
