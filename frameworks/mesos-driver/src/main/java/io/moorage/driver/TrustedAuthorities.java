package io.moorage.driver;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The CAs that may sign a master's certificate: the JVM's, those of the CLI, and libmesos' CA file. */
final class TrustedAuthorities {
    private TrustedAuthorities() {}

    static SSLSocketFactory socketFactory(Map<String, String> environment) throws IOException {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init((KeyStore) null);
            List<Certificate> authorities = new ArrayList<>();
            Collections.addAll(authorities, ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers());
            for (Path file : files(environment)) {
                authorities.addAll(read(file));
            }
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate authority : authorities) {
                store.setCertificateEntry("ca-" + store.size(), authority);
            }
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("Cannot set up TLS: " + e, e);
        }
    }

    /** Returns the CAs other than the JVM's as PEM text, without any keys that their files contain. */
    static String addedAsPem(Map<String, String> environment) throws IOException {
        StringBuilder pem = new StringBuilder();
        Base64.Encoder lines = Base64.getMimeEncoder(64, new byte[] {'\n'});
        for (Path file : files(environment)) {
            for (Certificate authority : read(file)) {
                try {
                    pem.append("-----BEGIN CERTIFICATE-----\n")
                            .append(lines.encodeToString(authority.getEncoded()))
                            .append("\n-----END CERTIFICATE-----\n");
                } catch (GeneralSecurityException e) {
                    throw new IOException("Cannot read CA certificates from '" + file + "': " + e, e);
                }
            }
        }
        return pem.toString();
    }

    private static List<Path> files(Map<String, String> environment) throws IOException {
        List<Path> files = new ArrayList<>();
        String named = environment.get("LIBPROCESS_SSL_CA_FILE");
        if (named != null) {
            files.add(Paths.get(named));
        }
        Path directory =
                Paths.get(environment.getOrDefault("HOME", System.getProperty("user.home")), ".moor", "authorities");
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> installed = Files.newDirectoryStream(directory, "*.pem")) {
                installed.forEach(files::add);
            }
        }
        return files;
    }

    private static Collection<? extends Certificate> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in);
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException("Cannot read CA certificates from '" + file + "': " + e, e);
        }
    }
}
