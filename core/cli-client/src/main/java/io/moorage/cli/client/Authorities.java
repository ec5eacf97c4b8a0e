package io.moorage.cli.client;

import io.moorage.codec.DiskFiles;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import io.moorage.trust.Certificates;
import io.moorage.trust.KnownAuthorities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** The clusters whose masters moor believes over https: the certificates of their authorities, one a file in {@code ~/.moor/authorities}. */
public final class Authorities {
    private static final int NAME_LENGTH = 16;

    private final Invocation invocation;
    private final Optional<String> pinned;
    private Optional<SSLSocketFactory> sockets = Optional.empty();
    private Set<String> trusted = Set.of();
    private boolean unsaved;

    public Authorities(Invocation invocation) {
        this(invocation, Optional.empty());
    }

    private Authorities(Invocation invocation, Optional<String> pinned) {
        this.invocation = invocation;
        this.pinned = pinned;
    }

    /** Returns trust in one CA that need not be saved. */
    static Authorities exactly(String fingerprint, Invocation invocation) {
        var authorities = new Authorities(invocation, Optional.of(fingerprint));
        authorities.unsaved = true;
        return authorities;
    }

    /** Returns trust in the one CA with this fingerprint. */
    Authorities only(String fingerprint) {
        var restricted = new Authorities(invocation, Optional.of(fingerprint));
        if (sockets().isPresent() && trusted.equals(Set.of(fingerprint))) {
            restricted.sockets = sockets(); // Keeps the open connection.
        }
        return restricted;
    }

    Optional<String> pinned() {
        return pinned;
    }

    /** For connections to masters; absent if no authority is known, and then those of the Java runtime count. */
    Optional<SSLContext> context() {
        return context(fingerprints());
    }

    private Optional<SSLContext> context(Set<String> all) {
        var known = new HashSet<>(all);
        boolean none = known.isEmpty() && pinned.isEmpty();
        pinned.ifPresent(only -> known.retainAll(Set.of(only)));
        return none ? Optional.empty() : Optional.of(new KnownAuthorities(known, invocation.clock()).context());
    }

    /** Returns the same factory each time, because connections are reused only within one factory. */
    synchronized Optional<SSLSocketFactory> sockets() {
        if (sockets.isEmpty()) {
            trusted = fingerprints();
            sockets = context(trusted).map(SSLContext::getSocketFactory);
        }
        return sockets;
    }

    synchronized void renewSockets() {
        sockets = Optional.empty();
    }

    /** For those that cannot do without. */
    public Set<String> known() {
        var known = fingerprints();
        if (known.isEmpty()) {
            throw FailedException.refused(
                    "Cannot verify the master's TLS certificate.",
                    "'%s' contains no CA certificate.".formatted(folder()),
                    "Run 'moor cluster authority' on a master host and save the output in that directory as NAME.pem.");
        }
        return known;
    }

    private Set<String> fingerprints() {
        if (unsaved) {
            return Set.of(pinned.orElseThrow());
        }
        var known = new HashSet<String>();
        invocation
                .variable("MOOR_CA_FILE")
                .flatMap(file -> UserFile.read(file, Authorities::fingerprint))
                .ifPresent(known::add);
        if (!Files.isDirectory(folder())) {
            return known;
        }
        try (var files = Files.newDirectoryStream(folder(), "*.pem")) {
            for (var file : files) {
                known.add(Certificates.fingerprint(Certificates.parse(UserText.read(file))));
            }
            return known;
        } catch (IOException | IllegalArgumentException unreadable) {
            throw FailedException.refused(
                    "Cannot read the CA certificates in '%s'.".formatted(folder()),
                    String.valueOf(unreadable.getMessage()),
                    "Each file must be a certificate as printed by 'moor cluster authority'.");
        }
    }

    /** A task's file is empty if the cluster has no TLS. */
    private static Optional<String> fingerprint(String pem) {
        try {
            return pem.isBlank() ? Optional.empty() : Optional.of(Certificates.fingerprint(Certificates.parse(pem)));
        } catch (IllegalArgumentException e) {
            throw (InvalidTextException)
                    new InvalidTextException(1, "expected the output of 'moor cluster authority'").initCause(e);
        }
    }

    /** From now on this user's moor believes masters of that authority. */
    public Path remember(X509Certificate authority) {
        var file = folder().resolve(Certificates.fingerprint(authority).substring(0, NAME_LENGTH) + ".pem");
        try {
            Files.createDirectories(folder());
            DiskFiles.replace(file, Certificates.pem(authority));
            return file;
        } catch (IOException broken) {
            throw FailedException.refused(
                    "Cannot save the CA certificate to '%s'.".formatted(file),
                    broken.toString(),
                    "Make the directory writable.");
        }
    }

    private Path folder() {
        return folder(invocation);
    }

    static Path folder(Invocation invocation) {
        return invocation.moorHome().resolve("authorities");
    }
}
