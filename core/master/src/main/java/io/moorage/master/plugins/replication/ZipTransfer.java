package io.moorage.master.plugins.replication;

import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.PeerApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves zips to other masters and downloads them. Masters only pull, so there is no upload route. */
final class ZipTransfer implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(ZipTransfer.class);
    private static final String PATH = PeerApi.DOWNLOAD_PLUGIN.url("");
    private static final Duration SILENCE = Duration.ofSeconds(3);
    private static final int IDLE_SECONDS = 10;

    private final Vertx vertx;
    private final PeerClient client;
    private final ZipStore store;

    ZipTransfer(Vertx vertx, Peers peers, ZipStore store) {
        this.vertx = vertx;
        this.client = new PeerClient(vertx, peers.clientOptions().setIdleTimeout(IDLE_SECONDS));
        this.store = store;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(
                PeerApi.DOWNLOAD_PLUGIN,
                request -> serve(
                        request, zip -> request.response().sendFile(zip.file().toString())));
        routes.add(PeerApi.PROBE_PLUGIN, request -> serve(request, zip -> request.end()));
    }

    private void serve(RoutingContext request, Function<PluginZip, Future<Void>> respond) {
        var sha256 = request.pathParam("sha256");
        vertx.executeBlocking(() -> store.find(sha256), false)
                .compose(zip -> zip.map(respond)
                        .orElseGet(() -> request.response().setStatusCode(404).end()))
                .onFailure(request::fail);
    }

    /** Completes normally if the master has the zip. */
    Future<Void> probe(MasterAddress master, String sha256) {
        return client.download(master, PATH + sha256 + "/present", SILENCE, HttpClientResponse::end);
    }

    /** Downloads a zip from the first master that has it. Blocks. */
    Optional<PluginZip> download(List<MasterAddress> masters, String sha256) throws IOException {
        for (var master : masters) {
            var download = store.newDownload();
            try {
                client.download(master, PATH + sha256, SILENCE, response -> {
                            var pipe = response.pipe();
                            return vertx.fileSystem()
                                    .open(download.toString(), new OpenOptions())
                                    .compose(pipe::to);
                        })
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
                var zip = store.add(download, sha256);
                LOG.info("Copied plugin '{}' {} from master {}.", zip.id().value(), zip.version(), master);
                return Optional.of(zip);
            } catch (CompletionException e) {
                LOG.debug("Cannot download plugin zip {} from master {}.", sha256, master, e);
            } catch (IOException | PluginRefusedException e) {
                LOG.warn("Cannot copy a plugin from master {}: {}", master, e.getMessage());
            } finally {
                Files.deleteIfExists(download);
            }
        }
        return Optional.empty();
    }
}
