package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The TLS certificates that apps name for their host names at the proxy. */
public final class CertificateApi {
    public static final Operation<Empty, CertificateList> LIST_CERTIFICATES = Operation.get(
                    "/certificates", READ, "List the certificates of the proxy's host names, without their keys")
            .needs(LEADER)
            .with(Parameter.text("app", "Only those that the workload with this ID names."))
            .returns(CertificateList.class);

    /** A POST, so that read-only tokens cannot use it and the audit log records it. */
    public static final Operation<Empty, CertificateKey> READ_CERTIFICATE_KEY = Operation.post(
                    "/certificates/key", WRITE, "Get the certificate and private key of a host name, for a proxy")
            .needs(LEADER)
            .with(Parameter.text("host", ""))
            .accepts(Empty.class)
            .returns(
                    200, "Needs an ingress token, or a rule in the ACL `read_certificate_keys`.", CertificateKey.class);

    public record CertificateList(List<HostCertificate> certificates) {}

    public record HostCertificate(
            String host,
            String app,
            String role,
            String secret,

            @Field("Why proxies do not get the secret's current value.")
            Optional<String> problem,

            @Field("Changes with the chain; absent if there is a problem.")
            Optional<String> digest,

            @Field("The distinguished name; may be empty.") Optional<String> subject,
            @Field("In hexadecimal.") Optional<String> serial,
            Optional<Instant> expiresAt,

            @Field("Why a request for the key was denied in the last two minutes.")
            Optional<String> denial,

            @Field("Present if the masters order the certificate. Its secret is then in a role below `moorage.acme`.")
            Optional<AcmeApi.AcmeCertificate> acme) {}

    public record CertificateKey(
            String role,
            String digest,

            @Field("DER in base64, the host's own certificate first.")
            List<String> chain,

            @Field("PKCS #8 in base64.") String key) {
        @Override
        public String toString() {
            return "CertificateKey[%s]".formatted(digest);
        }
    }

    private CertificateApi() {}
}
