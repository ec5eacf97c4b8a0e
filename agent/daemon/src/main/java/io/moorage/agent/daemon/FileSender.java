package io.moorage.agent.daemon;

import io.moorage.api.AgentId;
import io.moorage.endpoints.PublishedFiles;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import java.io.IOException;
import java.nio.channels.Channels;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams sandbox files to the master, each on a thread of its own. Thread-safe. */
final class FileSender {
    /** Further files go in chunks on the link. */
    static final int FILES_MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger(FileSender.class);
    private static final int BUFFER_BYTES = 128 << 10;

    private final Semaphore free = new Semaphore(FILES_MAX);
    private final SandboxFiles files;
    private final MasterHttp master;

    FileSender(SandboxFiles files, MasterHttp master) {
        this.files = files;
        this.master = master;
    }

    /** Starts to send the file if the request allows it and the file is worth it, and returns whether it did. {@code failed} runs after a failure. */
    boolean start(AgentId agentId, ToAgent.ReadFile request, Runnable failed) {
        if (request.upload().isEmpty() || !free.tryAcquire()) {
            return false;
        }
        boolean started = false;
        try {
            var file = files.open(agentId, request);
            long length = Math.min(request.upload().get().end(), file.size()) - request.offset();
            if (length > LinkProtocol.TRANSFER_BYTES_MIN && file.firstOffset().getAsLong() <= request.offset()) {
                Thread.ofPlatform().daemon().name("file-sender").start(() -> send(file, request, length, failed));
                started = true;
            } else {
                file.channel().close();
            }
        } catch (IOException unreadable) {
            LOG.debug("Cannot open '{}'; the response on the link has the cause.", request.path());
        } finally {
            if (!started) {
                free.release();
            }
        }
        return started;
    }

    private void send(PublishedFiles.Open file, ToAgent.ReadFile request, long length, Runnable failed) {
        try (var in = Channels.newInputStream(file.channel())) {
            file.channel().position(request.offset());
            master.put(request.upload().orElseThrow().ticket(), file.size(), length, out -> {
                var buffer = new byte[BUFFER_BYTES];
                for (long sent = 0; sent < length; ) {
                    int count = in.read(buffer, 0, (int) Math.min(buffer.length, length - sent));
                    // Checked after reading, because a trim during the read turns the data into zeros.
                    if (count < 0 || file.firstOffset().getAsLong() > request.offset() + sent) {
                        throw new IOException("the file was cut or trimmed");
                    }
                    out.write(buffer, 0, count);
                    sent += count;
                }
            });
        } catch (IOException | RuntimeException e) {
            LOG.debug("Cannot send '{}' to the master: {}", request.path(), e.toString());
            failed.run();
        } finally {
            free.release();
        }
    }
}
