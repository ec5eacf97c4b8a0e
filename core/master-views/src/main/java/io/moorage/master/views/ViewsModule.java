package io.moorage.master.views;

import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.endpoints.LocalOwner;
import io.moorage.master.Kernel;
import io.moorage.master.MasterModule;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.RequestThreads;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.ViewApi;
import io.moorage.protocol.json.RecordWriter;
import io.moorage.trust.Certificates;
import io.moorage.trust.KnownAuthorities;
import io.moorage.trust.MasterTransport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSocketFactory;

/** Serves the views. Each runs on its own thread, and reads the public API through a {@link CallerRelay}. */
public final class ViewsModule implements MasterModule, Feature {
    private static final int RUNNING_MAX = 256;

    /** A command waits for 30 s. */
    private static final Duration TIME_MAX = Duration.ofSeconds(28);

    private final Kernel kernel;
    private final RequestThreads threads = new RequestThreads("views", RUNNING_MAX);
    private final ReadBudget budget = ReadBudget.ofHeap();
    private Optional<SSLSocketFactory> sockets = Optional.empty();

    /** Listed in {@code META-INF/services}. */
    public static final class Provider implements MasterModule.Factory {
        @Override
        public Class<ViewsModule> type() {
            return ViewsModule.class;
        }

        @Override
        public MasterModule create(Kernel kernel) {
            return new ViewsModule(kernel);
        }
    }

    private ViewsModule(Kernel kernel) {
        this.kernel = kernel;
    }

    @Override
    public List<Feature> start() {
        return List.of(this);
    }

    @Override
    public void mount(Routes routes) {
        Composition.VIEWS.forEach(view -> routes.handle(view, this::serve));
    }

    private void serve(Call<Empty, ViewApi.View> call) {
        var context = call.context();
        var authorization = Optional.ofNullable(context.request().getHeader("authorization"));
        boolean fromOwner = LocalOwner.sent(context.request());
        var query = context.queryParams();
        threads.run(context.vertx().getOrCreateContext(), call.caller(), () -> {
                    try (var share = budget
                    .new Share(List.of(call.caller().principal(), call.caller().roles()))) {
                        var relay = new CallerRelay(
                                new MasterTransport(this::sockets, true),
                                authorization,
                                fromOwner,
                                share,
                                System.nanoTime() + TIME_MAX.toNanos());
                        var result = Composition.of(
                                call.operation(),
                                name -> Optional.ofNullable(query.get(name)),
                                MasterClient.through(relay, ownAddress()),
                                InstantSource.system());
                        return Answers.encode(RecordWriter.write(result));
                    }
                })
                .onSuccess(body -> Answers.send(context.response(), 200, body))
                .onFailure(context::fail);
    }

    private MasterAddress ownAddress() {
        return new MasterAddress(
                kernel.config().http().localHost(),
                kernel.port(),
                kernel.resources().trust().isPresent());
    }

    /** Returns the same factory each time, because connections are reused only within one factory. */
    private synchronized Optional<SSLSocketFactory> sockets() {
        if (sockets.isEmpty()) {
            sockets = kernel.resources()
                    .trust()
                    .map(trust -> Certificates.fingerprint(trust.authority().certificate()))
                    .map(authority -> new KnownAuthorities(Set.of(authority), InstantSource.system())
                            .context()
                            .getSocketFactory());
        }
        return sockets;
    }
}
