package io.moorage.master.providers;

import io.moorage.engine.command.tokens.EndedTokens;
import io.moorage.engine.command.tokens.JoinHandler;
import io.moorage.engine.state.Decided;
import io.moorage.master.identity.JoinRecord;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.SetupApi;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.JoinToken;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the {@link ProgramFiles} to a machine that has a join token, without using the token up. Any master does. */
public final class ProgramRoute implements Feature {
    /** Further machines try another master, or again later. */
    static final int DOWNLOADS_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger(ProgramRoute.class);
    private static final int CHUNK_BYTES = 256 * 1024;
    private static final int STALL_SECONDS_MAX = 60;

    private final Optional<ClusterSecret> secret;
    private final ProgramFiles files;
    private final Supplier<Optional<Decided>> committed;
    private final InstantSource clock;
    private final Semaphore downloads = new Semaphore(DOWNLOADS_MAX);

    /** @param committed returns this master's registry, once it has caught up */
    public ProgramRoute(
            Optional<ClusterSecret> secret,
            ProgramFiles files,
            Supplier<Optional<Decided>> committed,
            InstantSource clock) {
        this.committed = committed;
        this.secret = secret;
        this.files = files;
        this.clock = clock;
    }

    @Override
    public void mount(Routes routes) {
        if (secret.isEmpty()) {
            routes.addUnavailable(SetupApi.GET_PROGRAM);
        } else {
            routes.add(SetupApi.GET_PROGRAM, this::handle);
        }
    }

    void handle(RoutingContext context) {
        var token = Objects.toString(context.request().getHeader(SetupApi.JOIN_TOKEN_HEADER), "");
        var now = clock.instant();
        var checked = JoinToken.check(secret.orElseThrow(), token, now);
        var decided = committed.get();
        if (checked.token().isEmpty()) {
            Answers.refuse(context, 403, checked.problem());
        } else if (decided.isEmpty()) {
            Answers.later(context, "This master has not read its registry yet.");
        } else if (EndedTokens.isRevoked(
                decided.get(), JoinRecord.of(checked.token().get(), now))) {
            Answers.refuse(context, 403, JoinHandler.REVOKED);
        } else if (!files.isRelease()) {
            Answers.refuse(
                    context,
                    409,
                    "Cannot install Moorage from this master: it runs from a source checkout. Use an image that has Moorage.");
        } else if (!ProgramFiles.cpu().equals(context.request().getParam("cpu"))) {
            Answers.refuse(
                    context,
                    409,
                    "Cannot install Moorage from this master: its release is for the CPU %s. Use such a machine, or an image that has Moorage."
                            .formatted(ProgramFiles.cpu()));
        } else if (!downloads.tryAcquire()) {
            Answers.later(context, "%d machines are downloading Moorage from this master.".formatted(DOWNLOADS_MAX));
        } else {
            var response = context.response()
                    .setChunked(true)
                    .putHeader("content-type", "application/x-tar")
                    .putHeader("cache-control", "no-store");
            Thread.ofVirtual().name("program-download").start(() -> send(response));
        }
    }

    private void send(HttpServerResponse response) {
        try {
            files.writeTo(new BufferedOutputStream(new Body(response), CHUNK_BYTES));
            response.end();
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot send Moorage to a new machine: {}", e.toString());
            // Unlike an end, this tells the client that the archive is incomplete.
            response.reset();
        } finally {
            downloads.release();
        }
    }

    /** Waits until each write has left, so that a slow client holds one chunk of memory. */
    private static final class Body extends OutputStream {
        private final HttpServerResponse response;

        Body(HttpServerResponse response) {
            this.response = response;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                response.write(Buffer.buffer(length).appendBytes(bytes, offset, length))
                        .toCompletionStage()
                        .toCompletableFuture()
                        .get(STALL_SECONDS_MAX, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw new IOException("the client has stopped reading", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
    }
}
