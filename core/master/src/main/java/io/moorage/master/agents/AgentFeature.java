package io.moorage.master.agents;

import io.moorage.master.secrets.SecretResolver;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.AgentLinkApi;
import io.moorage.protocol.api.StatusApi;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.PeerRole;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Enrols, connects, lists and drains agents. */
public final class AgentFeature implements Feature {
    private final MasterContext master;
    private final Optional<MasterTrust> trust;
    private final AgentLinks links;
    private final BooleanSupplier renewsExpired;

    public AgentFeature(
            MasterContext master,
            Supplier<AgentLinkConfig> config,
            Optional<MasterTrust> trust,
            SecretResolver secrets,
            BooleanSupplier renewsExpired) {
        this.renewsExpired = renewsExpired;
        this.master = master;
        this.trust = trust;
        links = new AgentLinks(master.vertx(), master.loop(), config, master.version());
        links.resolveSecretsWith(secrets);
        master.peers().onChange(() -> links.announceMasters(master.peers().addresses()));
    }

    public AgentLinks links() {
        return links;
    }

    @Override
    public void mount(Routes routes) {
        var entrance = new AgentEntrance(trust.map(held -> held.trusting(PeerRole.AGENT)));
        new AgentLinkRoutes(links, entrance).mount(routes);
        new LeaderRoute(master.peers(), entrance).mount(routes);
        new MoveRelayRoute(links, entrance).mount(routes);
        new AgentRoutes().mount(routes);
        new MeshRoutes(links, entrance).mount(routes);
        trust.ifPresentOrElse(
                held -> new EnrolmentRoutes(
                                master.vertx(),
                                master.loop(),
                                master.peers(),
                                entrance,
                                new Enrolment(held, renewsExpired),
                                InstantSource.system())
                        .mount(routes),
                () -> routes.addUnavailable(
                        StatusApi.GET_AUTHORITY, AgentLinkApi.JOIN_CLUSTER, AgentLinkApi.RENEW_CERTIFICATE));
    }
}
