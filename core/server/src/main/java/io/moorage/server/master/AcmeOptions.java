package io.moorage.server.master;

import io.moorage.cli.client.FailedException;
import io.moorage.codec.text.UserText;
import io.moorage.master.acme.AcmeConfig;
import io.moorage.trust.Pem;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for the automatic certificates of routes. */
final class AcmeOptions {
    @Option(
            names = "--acme-directory",
            paramLabel = "URL",
            description =
                    "order the certificates of routes from this ACME service, and accept its terms; the same on all masters (default: none)")
    private Optional<String> directory = Optional.empty();

    @Option(names = "--acme-email", paramLabel = "ADDRESS", description = "contact address for the ACME account")
    private Optional<String> email = Optional.empty();

    @Option(
            names = "--acme-ca",
            paramLabel = "FILE",
            description = "PEM certificates to trust for connections to the ACME service (default: those of the host)")
    private Optional<Path> authorities = Optional.empty();

    void checkWithoutFiles() {
        if (directory.isEmpty() && (email.isPresent() || authorities.isPresent())) {
            throw invalid("--acme-email and --acme-ca need an ACME service.", "Add --acme-directory URL.");
        }
        if (email.isPresent() && !email.get().matches("[\\w.+'=-]+@[\\w.-]+")) {
            throw invalid("--acme-email '%s' is not one address.".formatted(email.get()), "Example: ops@example.org");
        }
        directory.ifPresent(AcmeOptions::url);
    }

    Optional<AcmeConfig> config() {
        checkWithoutFiles();
        return directory.map(text -> new AcmeConfig(
                url(text), email, authorities.map(AcmeOptions::read).orElse(List.of())));
    }

    private static URI url(String text) {
        try {
            var url = new URI(text);
            if ("https".equals(url.getScheme()) && url.getHost() != null && url.getUserInfo() == null) {
                return url;
            }
        } catch (URISyntaxException ignored) {
            // Reported below.
        }
        throw invalid(
                "--acme-directory must be an https:// URL without a user name.",
                "Example: https://acme-v02.api.letsencrypt.org/directory");
    }

    private static List<X509Certificate> read(Path file) {
        var cause = "it has no certificate";
        try {
            var found = Pem.certificates(UserText.decode(Files.readAllBytes(file)));
            if (!found.isEmpty()) {
                return found;
            }
        } catch (IOException | CertificateException e) {
            cause = e.toString();
        }
        throw invalid("Cannot read --acme-ca '%s': %s.".formatted(file, cause), "Name a file of PEM certificates.");
    }

    private static FailedException invalid(String cause, String fix) {
        return FailedException.usage("Invalid ACME options.", cause, fix);
    }
}
