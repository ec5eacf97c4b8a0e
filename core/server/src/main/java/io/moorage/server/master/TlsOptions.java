package io.moorage.server.master;

import io.moorage.cli.client.FailedException;
import io.moorage.master.server.HttpsConfig;
import io.moorage.trust.CertificateFiles;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for the certificate of a master's HTTPS port. */
final class TlsOptions {

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description =
                    "PEM certificate chain for HTTPS, reloaded when it changes (default: issued by the cluster's CA)")
    private Optional<Path> certificate = Optional.empty();

    @Option(names = "--tls-key", paramLabel = "FILE", description = "unencrypted PEM private key for --tls-cert")
    private Optional<Path> key = Optional.empty();

    HttpsConfig config(boolean hasClusterSecret) {
        if (certificate.isPresent() != key.isPresent()) {
            throw invalid(
                    "--tls-cert and --tls-key must be used together.", "Specify both; they may name the same file.");
        }
        if (!hasClusterSecret && certificate.isPresent()) {
            throw invalid(
                    "The master uses TLS only with a cluster secret.",
                    "Run 'moor cluster init' and add --cluster-secret FILE.");
        }
        return new HttpsConfig(certificate.map(file -> new CertificateFiles(file, key.orElseThrow())));
    }

    private static FailedException invalid(String cause, String fix) {
        return FailedException.usage("Invalid TLS options.", cause, fix);
    }
}
