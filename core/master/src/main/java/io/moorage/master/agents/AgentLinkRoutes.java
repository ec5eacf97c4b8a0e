package io.moorage.master.agents;

import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.master.server.WebSockets;
import io.moorage.protocol.api.AgentLinkApi;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.security.cert.CertificateException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the connections of agents. */
record AgentLinkRoutes(AgentLinks links, AgentEntrance entrance) implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(AgentLinkRoutes.class);

    @Override
    public void mount(Routes routes) {
        routes.add(AgentLinkApi.CONNECT_AGENT, this::connect);
        routes.add(AgentLinkApi.SEND_FILE, this::transfer);
        routes.add(AgentLinkApi.RECEIVE_FILE, this::transfer);
    }

    private void transfer(RoutingContext context) {
        AuditLog.omit(context); // It changes nothing.
        if (!links.files().tickets().redeem(context.request())) {
            Answers.refuse(context, 403, "The transfer's ticket is unknown, expired or already used.");
        }
    }

    private void connect(RoutingContext context) {
        try {
            var identity = entrance.enter(context.request());
            afterFirstReads(
                    context,
                    () -> WebSockets.accept(context, "agent", links.open(), socket -> links.accept(socket, identity)));
        } catch (CertificateException e) {
            LOG.info(
                    "Rejected the agent at {}: {}",
                    context.request().remoteAddress().hostAddress(),
                    e.getMessage());
            Answers.message(context.response(), 403, String.valueOf(e.getMessage()));
        }
    }

    private void afterFirstReads(RoutingContext context, Runnable accept) {
        var reads = links.loop().firstReads();
        if (!reads.goFirst()) {
            accept.run();
            return;
        }
        context.request().pause();
        context.addEndHandler(done -> context.request().resume());
        Future.fromCompletionStage(reads.answered(), context.vertx().getOrCreateContext())
                .onSuccess(answered -> {
                    if (!context.response().closed()) {
                        accept.run();
                    }
                });
    }
}
