package io.moorage.master.server;

import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Gate;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.peers.Peers;
import io.vertx.core.Vertx;

/** The parts of a master that every feature may use. */
public record MasterContext(
        Vertx vertx,
        MasterLoop loop,
        Peers peers,
        Gate gate,
        Visible visible,
        PendingTickets tickets,
        AuditLog audit,
        String version) {
    public Authority authority() {
        return visible.authority();
    }
}
