package io.moorage.cli.migration.source;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.codec.text.UserText;
import io.moorage.trust.Pem;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The credentials and trusted certificates for one server of the old cluster.
 *
 * <p>Credentials come from the environment, because other users can read a command line.
 */
public final class SourceAccess {
    private final String system;
    private final Invocation invocation;
    private final Optional<Path> authorities;

    /** @param system {@code mesos}, {@code marathon} or {@code chronos} */
    public SourceAccess(String system, Invocation invocation, Optional<Path> authorities) {
        this.system = system;
        this.invocation = invocation;
        this.authorities = authorities;
    }

    /** Returns the value of the {@code Authorization} header. DC/OS' tokens start with {@code token=}. */
    public Optional<String> authorization() {
        var token = invocation.variable(variable("TOKEN")).map(String::strip);
        if (token.filter(text -> !text.matches("\\p{Graph}+")).isPresent()) {
            throw FailedException.usage(
                    "Cannot use %s.".formatted(variable("TOKEN")),
                    "It contains a space or a character that is not printable ASCII.",
                    "Set it to the token alone.");
        }
        return token.map(text -> text.startsWith("token=") ? text : "Bearer " + text)
                .or(() -> invocation
                        .variable(variable("USER"))
                        .map(user ->
                                "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8))));
    }

    String advice() {
        return "Set %s to NAME:PASSWORD, or %s to a token.".formatted(variable("USER"), variable("TOKEN"));
    }

    private String variable(String suffix) {
        return "MOOR_IMPORT_%s_%s".formatted(system.toUpperCase(Locale.ROOT), suffix);
    }

    /** Returns the URL without a final slash. An error does not repeat it, because it may contain a password. */
    String checkUrl(String url) {
        if (!url.matches("https?://([A-Za-z0-9.-]+|\\[[0-9a-fA-F:.]+])(:\\d{1,5})?(/[\\w./~-]*)?") || !hasHost(url)) {
            throw FailedException.usage(
                    "Invalid value for --%s.".formatted(system),
                    "Expected http[s]://HOST[:PORT][/PATH] without credentials, or for an import a directory of saved responses.",
                    url.contains("@") ? advice() : "Example: --%s http://old.example.com:8080".formatted(system));
        }
        return url.replaceFirst("/+$", "");
    }

    private static boolean hasHost(String url) {
        try {
            return new URI(url).getHost() != null;
        } catch (URISyntaxException invalid) {
            return false;
        }
    }

    Optional<SSLContext> trust() {
        return authorities.map(SourceAccess::trust);
    }

    private static SSLContext trust(Path file) {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var certificate : Pem.certificates(UserText.decode(Files.readAllBytes(file)))) {
                store.setCertificateEntry("ca" + store.size(), certificate);
            }
            if (store.size() == 0) {
                throw new IOException("The file contains no certificate.");
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, factory.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException unreadable) {
            throw FailedException.usage(
                    "Cannot read the certificates in '%s'.".formatted(file),
                    unreadable.toString(),
                    "Give --ca a file with PEM certificates.");
        }
    }
}
