package io.moorage.benchmarks.ingress;

import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Starts the backend and HAProxy on loopback, with their files in one directory. */
public record IngressServers(Path directory) {
    public static final String HOST = "localhost";

    private static final int BODY_BYTES = 1_024;

    /** Returns a self-signed P-256 certificate with its key. */
    public static String certificate() throws GeneralSecurityException, IOException, OperatorCreationException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        var keys = generator.generateKeyPair();
        var name = new X500Name("CN=" + HOST);
        var now = Instant.now();
        var certificate = new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(now),
                        Date.from(now.plus(Duration.ofDays(30))),
                        name,
                        keys.getPublic())
                .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.dNSName, HOST)))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
        var text = new StringWriter();
        try (var pem = new JcaPEMWriter(text)) {
            pem.writeObject(certificate);
            pem.writeObject(new JcaPKCS8Generator(keys.getPrivate(), null));
        }
        return text.toString();
    }

    Process nginx(int port) throws IOException {
        return nginx(backend(port));
    }

    /** Returns the content of a server block that answers every request with 1 KiB. */
    public static String backend(int port) {
        return "listen 127.0.0.1:%d; location / { return 200 \"%s\"; }".formatted(port, "x".repeat(BODY_BYTES));
    }

    /** Starts nginx with one server block of this content. */
    public Process nginx(String server) throws IOException {
        return start(nginxCommand(server));
    }

    /** Writes the configuration, and returns the command that starts nginx with it. */
    public String[] nginxCommand(String server) throws IOException {
        var config = Files.writeString(directory.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                events { worker_connections 4096; }
                http {
                  access_log off;
                  client_body_temp_path nginx;
                  proxy_temp_path nginx;
                  fastcgi_temp_path nginx;
                  uwsgi_temp_path nginx;
                  scgi_temp_path nginx;
                  keepalive_requests 1000000000;
                  server { %s }
                }
                """.formatted(server));
        return new String[] {path("nginx"), "-e", "stderr", "-p", directory.toString(), "-c", config.toString()};
    }

    /**
     * It does the proxy's work, without a log and with its default of one thread for each core. It gets the proxy's key
     * exchange, because the host's OpenSSL may prefer a much slower one.
     */
    Process haproxy(int httpPort, int httpsPort, int backendPort, String certificate) throws IOException {
        var pem = Files.writeString(directory.resolve("haproxy.pem"), certificate);
        var config = Files.writeString(
                directory.resolve("haproxy.cfg"), """
                global
                  maxconn 2000
                defaults
                  mode http
                  timeout connect 2s
                  timeout client 60s
                  timeout server 300s
                frontend ingress
                  bind 127.0.0.1:%d
                  bind 127.0.0.1:%d ssl crt "%s" strict-sni curves X25519 alpn h2,http/1.1
                  option forwardfor
                  http-request set-header X-Forwarded-Proto %%[ssl_fc,iif(https,http)]
                  use_backend app if { req.hdr(host),field(1,:) -i %s }
                backend app
                  http-reuse always
                  server one 127.0.0.1:%d
                """.formatted(httpPort, httpsPort, pem, HOST, backendPort));
        return start(path("haproxy"), "-db", "-f", config.toString());
    }

    Path log(String program) {
        return directory.resolve(program + ".log");
    }

    private static String path(String program) {
        var system = Path.of("/usr/sbin", program);
        return Files.isExecutable(system) ? system.toString() : program;
    }

    private Process start(String... command) {
        var program = String.valueOf(Path.of(command[0]).getFileName());
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log(program).toFile())
                    .start();
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot start %s.".formatted(program),
                    String.valueOf(e.getMessage()),
                    "Install the packages haproxy, nginx and wrk.");
        }
    }
}
