package io.moorage.master;

import io.moorage.master.discovery.DiscoveryRoute;
import io.moorage.master.discovery.TrafficAlias;
import io.moorage.master.frameworks.FrameworkRoutes;
import io.moorage.master.maintenance.MaintenanceRoutes;
import io.moorage.master.membership.MembershipRoutes;
import io.moorage.master.providers.ProgramFiles;
import io.moorage.master.providers.ProgramRoute;
import io.moorage.master.roles.RoleRoutes;
import io.moorage.master.secrets.KeyRotation;
import io.moorage.master.secrets.SecretRoutes;
import io.moorage.master.server.Feature;
import io.moorage.master.state.StateRoute;
import io.moorage.master.status.StatusRoutes;
import io.moorage.master.tokens.AccessRoute;
import io.moorage.master.tokens.RenewalRoutes;
import io.moorage.master.tokens.RightsRoute;
import io.moorage.master.tokens.TokenIssuer;
import io.moorage.master.tokens.TokenRoutes;
import io.moorage.trust.MasterTrust;
import java.time.Clock;
import java.util.List;

/** Lists what a master serves over HTTP without any module. */
final class KernelRoutes {
    private KernelRoutes() {}

    static List<Feature> of(Kernel kernel) {
        var context = kernel.context();
        var resources = kernel.resources();
        var loop = context.loop();
        var secrets = kernel.secrets();
        var plugins = kernel.plugins();
        var hooks = kernel.hooks();
        var clock = Clock.systemUTC();
        return List.of(
                kernel.agents(),
                plugins,
                new StatusRoutes(kernel.readiness, context.version()),
                new StateRoute(
                        loop::readable,
                        kernel.config().limits().engine().allocation().fairShareExcluded()),
                new FrameworkRoutes(),
                new RoleRoutes(),
                new MaintenanceRoutes(),
                new SecretRoutes(context, secrets, hooks.secretCheck, kernel.membership()::otherCapabilities),
                new KeyRotation(context, secrets),
                new TokenRoutes(new TokenIssuer(resources.tokens(), clock)),
                new RenewalRoutes(resources.tokens(), () -> kernel.settings().renewedTokenTtl(), clock),
                kernel.ruleRoutes(),
                kernel.settingsFeature,
                new ProgramRoute(
                        resources.trust().map(MasterTrust::secret),
                        ProgramFiles.ofThisProcess(),
                        loop::committed,
                        clock),
                new AccessRoute(loop, context.authority(), context.gate()),
                new RightsRoute(plugins.host()),
                new MembershipRoutes(kernel.membership(), loop, secrets.exchange(), hooks.losses),
                kernel.exec,
                new DiscoveryRoute(context.peers(), kernel.config().http().hostname()),
                new TrafficAlias(context));
    }
}
