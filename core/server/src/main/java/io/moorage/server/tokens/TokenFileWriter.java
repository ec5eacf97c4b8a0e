package io.moorage.server.tokens;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.LearnedMasters;
import io.moorage.cli.client.RotatingMasters;
import io.moorage.cli.client.TokenSession;
import io.moorage.discovery.catalog.Poller;
import io.moorage.protocol.api.MembershipApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a valid token in a file, for a program such as Prometheus that rereads it. */
final class TokenFileWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TokenFileWriter.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final TokenSession session;
    private final LearnedMasters masters;
    private final RotatingMasters requests;
    private final Path file;
    private final Poller poller = new Poller("tokens");
    private String written = "";

    TokenFileWriter(TokenSession session, LearnedMasters masters, Path file) {
        this.session = session;
        this.masters = masters;
        this.file = file.toAbsolutePath();
        requests = RotatingMasters.following(masters, session);
    }

    /** Fails if the credential or the file is unusable, but not if the masters are down, as they may be when a host boots. */
    void start() throws IOException {
        try {
            update();
        } catch (IOException e) {
            if (!(e instanceof RotatingMasters.UnavailableException || e.getCause() instanceof FailedException)) {
                close();
                throw e;
            }
        }
        poller.start(INTERVAL, this::update);
    }

    private void update() throws IOException {
        // Any request renews a token that is due or no longer valid.
        requests.send("GET", MembershipApi.LIST_MASTERS.url());
        var token = session.token();
        if (!token.equals(written) || !Files.exists(file)) {
            try {
                replace(token);
            } catch (IOException e) {
                throw new IOException(
                        "Cannot replace '%s', whose directory must be writable: %s".formatted(file, e), e);
            }
            written = token;
        }
    }

    /** A new file has mode 0600. An existing one keeps its owner, group and mode, through which the reader has access. */
    private void replace(String token) throws IOException {
        var draft = Files.createTempFile(file.resolveSibling("."), ".token", ".new");
        try {
            Files.writeString(draft, token, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                var old = Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                var view = Files.getFileAttributeView(draft, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                view.setGroup(old.group());
                view.setPermissions(old.permissions());
                view.setOwner(old.owner());
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Revokes the token. The file stays, so that it keeps its permissions. */
    @Override
    public void close() {
        poller.close();
        try {
            session.end(masters);
        } catch (IOException e) {
            LOG.warn("Cannot revoke the token, which will expire by itself. {}", e.getMessage());
        }
    }
}
