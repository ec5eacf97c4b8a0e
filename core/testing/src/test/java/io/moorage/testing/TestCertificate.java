package io.moorage.testing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/** A self-signed ECDSA server certificate. It writes the DER of RFC 5280 itself, as the JDK has no public builder. */
public record TestCertificate(X509Certificate certificate, PrivateKey key) {
    private static final int SEQUENCE = 0x30;
    private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("300a06082a8648ce3d040302");
    private static final byte[] VERSION_3 = HexFormat.of().parseHex("a003020102");
    private static final byte[] SUBJECT_ALT_NAME = HexFormat.of().parseHex("0603551d11");

    public static TestCertificate of(String... hosts) throws GeneralSecurityException {
        return expiringAt(Instant.now().plus(Duration.ofDays(1)), hosts);
    }

    /** The certificate is valid for the two days before. */
    public static TestCertificate expiringAt(Instant end, String... hosts) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        var keys = generator.generateKeyPair();
        var serial = new BigInteger(63, new SecureRandom());
        var name = new X500Principal("CN=test " + serial).getEncoded();
        var names = Stream.of(hosts).map(host -> der(0x82, host.getBytes(StandardCharsets.US_ASCII)));
        var extension = der(SEQUENCE, SUBJECT_ALT_NAME, der(0x04, der(SEQUENCE, names.toArray(byte[][]::new))));
        var signed = der(
                SEQUENCE,
                VERSION_3,
                der(0x02, serial.toByteArray()),
                ECDSA_WITH_SHA256,
                name,
                der(SEQUENCE, time(end.minus(Duration.ofDays(2))), time(end)),
                name,
                keys.getPublic().getEncoded(),
                der(0xa3, der(SEQUENCE, extension)));
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(signed);
        var whole = der(SEQUENCE, signed, ECDSA_WITH_SHA256, der(0x03, new byte[1], signature.sign()));
        var certificate = CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
        return new TestCertificate((X509Certificate) certificate, keys.getPrivate());
    }

    /** Returns a client's context that trusts only these certificates. */
    public static SSLContext trusting(TestCertificate... trusted) throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (var one : trusted) {
            store.setCertificateEntry(one.serial(), one.certificate);
        }
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    public String serial() {
        return certificate.getSerialNumber().toString(16);
    }

    public String pem() throws GeneralSecurityException {
        return certificatePem() + keyPem();
    }

    public String certificatePem() throws GeneralSecurityException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    public String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    public static String pem(String type, byte[] bytes) {
        var text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(type, text, type);
    }

    private static byte[] time(Instant at) {
        var text = DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'").format(at.atOffset(ZoneOffset.UTC));
        return der(0x18, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
