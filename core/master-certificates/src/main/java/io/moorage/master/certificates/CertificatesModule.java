package io.moorage.master.certificates;

import io.moorage.master.Kernel;
import io.moorage.master.MasterModule;
import io.moorage.master.acme.AcmeConfig;
import io.moorage.master.server.Feature;
import java.util.List;

/** The HTTPS certificates of routes: those that users store, and those that the leader orders by ACME. */
public final class CertificatesModule implements MasterModule {
    private final AutomaticCertificates automatic;
    private final CertificateRoutes routes;

    /** Listed in {@code META-INF/services}. */
    public static final class Provider implements MasterModule.Factory {
        @Override
        public Class<CertificatesModule> type() {
            return CertificatesModule.class;
        }

        @Override
        public MasterModule create(Kernel kernel) {
            return new CertificatesModule(kernel);
        }
    }

    private CertificatesModule(Kernel kernel) {
        automatic = new AutomaticCertificates(
                kernel.context(), named(kernel), kernel.secrets(), () -> AcmeConfig.of(kernel.settings()));
        routes = new CertificateRoutes(
                kernel.context(), named(kernel), kernel.secrets().resolver(), automatic);
        kernel.hooks().checkSecretsWith(routes);
    }

    public AutomaticCertificates automatic() {
        return automatic;
    }

    @Override
    public List<Feature> start() {
        return List.of(routes, automatic.start());
    }

    @Override
    public void close() {
        automatic.close();
    }

    private static NamedCertificates named(Kernel kernel) {
        var plugins = kernel.plugins();
        return new NamedCertificates(kernel.context().loop(), plugins.host(), plugins.responses()::ask);
    }
}
