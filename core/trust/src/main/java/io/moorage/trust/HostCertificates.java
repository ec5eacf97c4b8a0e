package io.moorage.trust;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Trusts the host's certificate authorities in addition to those of the Java runtime, which date from its build. The
 * host's file is read at the first handshake and again when it changes. The JDK checks host names around this class.
 */
public final class HostCertificates implements X509TrustManager {

    /** Debian, Alpine and Arch; Red Hat, old and new; SUSE; macOS. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    private static boolean installed;

    private final List<Path> candidates;
    private @Nullable X509TrustManager loaded;
    private String loadedVersion = "";

    HostCertificates(List<Path> candidates) {
        this.candidates = candidates;
    }

    /** Sets the default TLS context of this process, unless the operator has configured Java's own stores. */
    public static synchronized void install() {
        if (installed
                || System.getProperty("javax.net.ssl.trustStore") != null
                || System.getProperty("javax.net.ssl.keyStore") != null) {
            return;
        }
        installed = true;
        var candidates = Stream.concat(Stream.ofNullable(System.getenv("SSL_CERT_FILE")), BUNDLES.stream());
        SSLContext.setDefault(
                new LazySslContext(new HostCertificates(candidates.map(Path::of).toList())::context));
    }

    SSLContext context() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {this}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support TLS.", e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current().checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        current().checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return current().getAcceptedIssuers();
    }

    private synchronized X509TrustManager current() {
        var bundle = candidates.stream().filter(Files::isRegularFile).findFirst();
        var version = bundle.map(Path::toFile)
                .map(file -> file + " " + file.lastModified() + " " + file.length())
                .orElse("");
        if (loaded == null || !version.equals(loadedVersion)) {
            loaded = load(bundle);
            loadedVersion = version;
        }
        return loaded;
    }

    private static X509TrustManager load(Optional<Path> bundle) {
        try {
            var authorities = new ArrayList<>(List.of(trusting(null).getAcceptedIssuers()));
            bundle.ifPresent(file -> authorities.addAll(read(file)));
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("authority-" + i, authorities.get(i));
            }
            return trusting(store);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("Cannot load the certificate authorities of the Java runtime.", e);
        }
    }

    /** Parses each certificate separately, so that one that Java rejects does not hide the others. */
    private static List<X509Certificate> read(Path bundle) {
        var certificates = new ArrayList<X509Certificate>();
        try {
            var blocks = PEM.matcher(Files.readString(bundle, StandardCharsets.ISO_8859_1));
            while (blocks.find()) {
                try {
                    certificates.add((X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(
                                    new ByteArrayInputStream(blocks.group().getBytes(StandardCharsets.ISO_8859_1))));
                } catch (CertificateException e) {
                    log().log(System.Logger.Level.DEBUG, "Skipping a certificate in '%s'.".formatted(bundle), e);
                }
            }
        } catch (IOException e) {
            log().log(System.Logger.Level.WARNING, "Cannot read the host's certificate authorities: %s".formatted(e));
        }
        return certificates;
    }

    /** Null selects the runtime's own store. */
    private static X509TrustManager trusting(@Nullable KeyStore store) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    /** Not a constant, because finding a logger opens every jar, which would delay each command. */
    private static System.Logger log() {
        return System.getLogger(HostCertificates.class.getName());
    }
}
