package io.moorage.master.integrations;

import io.moorage.master.Kernel;
import io.moorage.master.MasterModule;
import io.moorage.master.identity.GroupMapping;
import io.moorage.master.login.LoginRoutes;
import io.moorage.master.server.Feature;
import io.moorage.master.webhooks.SyncAction;
import io.moorage.master.webhooks.WebhookRoutes;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/** The routes that other systems call: single sign-on, and the webhooks of git servers. */
public final class IntegrationsModule implements MasterModule {
    private final Kernel kernel;

    /** Listed in {@code META-INF/services}. */
    public static final class Provider implements MasterModule.Factory {
        @Override
        public Class<IntegrationsModule> type() {
            return IntegrationsModule.class;
        }

        @Override
        public MasterModule create(Kernel kernel) {
            return new IntegrationsModule(kernel);
        }
    }

    private IntegrationsModule(Kernel kernel) {
        this.kernel = kernel;
    }

    @Override
    public List<Feature> start() {
        var context = kernel.context();
        var plugins = kernel.plugins();
        Supplier<GroupMapping> groups = context.authority().rules()::groups;
        return List.of(
                new LoginRoutes(
                        context,
                        kernel.resources().tokens(),
                        () -> kernel.settings().oidc(groups),
                        Clock.systemUTC()),
                new WebhookRoutes(
                        context,
                        kernel.secrets().cipher(),
                        new SyncAction(plugins.host(), plugins.responses(), context.authority()),
                        () -> kernel.settings().publicUrl()));
    }
}
