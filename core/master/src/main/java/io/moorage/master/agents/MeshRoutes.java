package io.moorage.master.agents;

import io.moorage.api.mesh.MeshRange;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.MeshApi;
import io.vertx.ext.web.RoutingContext;
import java.security.cert.CertificateException;
import java.util.Optional;

/** Offers mesh addresses to agents, and describes the mesh. */
final class MeshRoutes implements Feature {
    private final AgentLinks links;
    private final AgentEntrance entrance;
    private final Optional<MeshRange> range;
    private final Optional<MeshAddresses> addresses;

    MeshRoutes(AgentLinks links, AgentEntrance entrance) {
        this.links = links;
        this.entrance = entrance;
        range = links.config().mesh();
        addresses = range.map(MeshAddresses::new);
    }

    @Override
    public void mount(Routes routes) {
        routes.add(MeshApi.OFFER_MESH_ADDRESS, this::offer);
        routes.read(
                MeshApi.GET_MESH,
                call -> new MeshSummary(
                                call.published().state(),
                                id -> links.sessionOf(id).flatMap(AgentSession::meshStatus))
                        .describe(range, call.query("agent")));
    }

    private void offer(RoutingContext context) {
        try {
            var certificate = entrance.enter(context.request());
            var published = links.loop().published();
            if (certificate.isEmpty() || addresses.isEmpty()) {
                Answers.refuse(
                        context,
                        403,
                        "The cluster has no mesh. Run 'moor setup master --mesh' on every master's host first, or start the masters with --mesh-range.");
            } else if (!published.leads()) {
                Answers.later(context, "This master is not the leader.");
            } else {
                var address = addresses
                        .get()
                        .offer(certificate.get(), published.state().decided());
                Answers.json(
                        context,
                        200,
                        new MeshApi.MeshAddress(
                                address + "/" + range.orElseThrow().prefix()));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            Answers.refuse(context, 403, String.valueOf(e.getMessage()));
        }
    }
}
