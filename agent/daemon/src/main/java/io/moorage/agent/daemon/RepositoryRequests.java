package io.moorage.agent.daemon;

import io.moorage.agent.daemon.volumes.restic.SnapshotRepository;
import io.moorage.endpoints.restic.RestBackend;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.NamedVolume;
import io.moorage.trust.MasterTransport;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** Gets grants for the repositories of volumes on the link, and sends restic's requests to the leader. Thread-safe; blocks. */
final class RepositoryRequests implements SnapshotRepository.Connector {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    private static final Duration WAIT_MAX = Duration.ofHours(1);
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int ERROR_BYTES_MAX = 4 << 10;
    private static final String DISCONNECTED = "The agent lost its connection to the leading master.";

    private final MasterRequests master;
    private final MasterHttp http;

    RepositoryRequests(MasterRequests master, MasterHttp http) {
        this.master = master;
        this.http = http;
    }

    @Override
    public SnapshotRepository.Connection open(NamedVolume volume, boolean write)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        while (true) {
            var connected = master.currentLink();
            var access = master.send(
                            id -> new ToMaster.OpenRepository(id, volume.id(), volume.generation(), write),
                            ToAgent.RepositoryAccess.class)
                    .orElseThrow(() -> new IOException(DISCONNECTED));
            if (access.error().isEmpty()) {
                return new Granted(http, access, connected);
            }
            if (!access.retry() || System.nanoTime() - deadline > 0) {
                throw new IOException(access.error());
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    private record Granted(MasterHttp http, ToAgent.RepositoryAccess access, BooleanSupplier connected)
            implements SnapshotRepository.Connection {
        @Override
        public String password() {
            return access.password();
        }

        @Override
        public void check() throws IOException {
            if (!connected.getAsBoolean()) {
                throw new IOException(DISCONNECTED);
            }
        }

        @Override
        public RestBackend.Response send(RestBackend.Request request) throws IOException {
            var connection =
                    http.toMaster(request.method(), LinkProtocol.REPOSITORY_PATH + request.path(), access.grant());
            int status;
            try {
                status = transmit(request, connection);
            } catch (IOException e) {
                connection.disconnect();
                throw new TransientException("Cannot reach the leading master: " + e.getMessage(), e);
            }
            if (status / 100 == 2) {
                return new RestBackend.Response(
                        status,
                        String.valueOf(connection.getContentType()),
                        Math.max(0, connection.getContentLengthLong()),
                        connection.getInputStream());
            }
            try (var error = Objects.requireNonNullElse(connection.getErrorStream(), InputStream.nullInputStream())) {
                if (status == 404 || status == 416) {
                    return RestBackend.Response.empty(status);
                }
                var failure = new IOException(
                        new JsonObject(new String(error.readNBytes(ERROR_BYTES_MAX), StandardCharsets.UTF_8))
                                .getString("message"));
                throw status == HttpURLConnection.HTTP_UNAVAILABLE
                        ? new TransientException(String.valueOf(failure.getMessage()), failure)
                        : failure;
            } catch (DecodeException e) {
                throw new IOException("The master responded with status %d.".formatted(status), e);
            }
        }

        private static int transmit(RestBackend.Request request, HttpURLConnection connection) throws IOException {
            request.range().ifPresent(range -> connection.setRequestProperty("Range", range));
            if (request.method().equals("POST")) {
                var out = MasterTransport.body(connection, BYTES_TYPE, request.length());
                var buffer = new byte[BUFFER_BYTES];
                for (int count; (count = request.body().readNBytes(buffer, 0, buffer.length)) > 0; ) {
                    out.write(buffer, 0, count);
                }
            }
            return connection.getResponseCode();
        }
    }
}
