package io.moorage.server.master;

import io.moorage.cli.client.FailedException;
import io.moorage.master.server.HttpsConfig;
import io.moorage.trust.CertificateFiles;
import io.moorage.trust.CertificatePolicy;
import io.moorage.workload.format.Units;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The flags for a master's HTTPS port and the cluster's certificates. */
final class TlsOptions {
    private static final Duration TTL_MIN = Duration.ofMinutes(1);

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description =
                    "PEM certificate chain for HTTPS, reloaded when it changes (default: issued by the cluster's CA)")
    private Optional<Path> certificate = Optional.empty();

    @Option(names = "--tls-key", paramLabel = "FILE", description = "unencrypted PEM private key for --tls-cert")
    private Optional<Path> key = Optional.empty();

    @Option(
            names = "--tls-min-version",
            paramLabel = "1.2|1.3",
            description = "oldest TLS version that HTTPS clients may use (default: 1.3)")
    private Optional<String> minVersion = Optional.empty();

    @Option(
            names = "--certificate-ttl",
            paramLabel = "TIME",
            description =
                    "lifetime of new certificates of masters and agents, from 1m to 90d; they are renewed after a third of it, and clocks must differ by less than that (default: 90d)")
    private Optional<String> ttl = Optional.empty();

    HttpsConfig config(boolean hasClusterSecret) {
        var version = minVersion.orElse("1.3");
        if (!Set.of("1.2", "1.3").contains(version)) {
            throw invalid("--tls-min-version '%s' is not supported.".formatted(version), "Use 1.2 or 1.3.");
        }
        if (certificate.isPresent() != key.isPresent()) {
            throw invalid(
                    "--tls-cert and --tls-key must be used together.", "Specify both; they may name the same file.");
        }
        if (!hasClusterSecret && (certificate.isPresent() || minVersion.isPresent() || ttl.isPresent())) {
            throw invalid(
                    "The master uses TLS only with a cluster secret.",
                    "Run 'moor cluster init' and add --cluster-secret FILE.");
        }
        return new HttpsConfig(
                certificate.map(file -> new CertificateFiles(file, key.orElseThrow())),
                version.equals("1.2"),
                new CertificatePolicy(ttl.map(TlsOptions::lifetime).orElse(CertificatePolicy.DEFAULT.ttl())));
    }

    private static Duration lifetime(String text) {
        return Units.duration(text)
                .filter(time -> time.compareTo(TTL_MIN) >= 0 && time.compareTo(CertificatePolicy.DEFAULT.ttl()) <= 0)
                .orElseThrow(() -> invalid(
                        "--certificate-ttl '%s' is not a time from 1m to 90d.".formatted(text),
                        "Example: --certificate-ttl 7d"));
    }

    private static FailedException invalid(String cause, String fix) {
        return FailedException.usage("Invalid TLS options.", cause, fix);
    }
}
