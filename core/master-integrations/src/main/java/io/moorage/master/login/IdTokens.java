package io.moorage.master.login;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.moorage.master.identity.OidcConfig;
import java.util.Map;
import java.util.Set;

/** Validates ID tokens as in OpenID Connect Core 1.0, section 3.1.3.7. */
final class IdTokens {
    /** Only public-key algorithms, so that neither the client secret nor a published key can sign a token. */
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private IdTokens() {}

    /** Returns the claims of a valid token. */
    static Map<String, Object> validate(OidcConfig config, JWKSet keys, JWT token, String nonce) throws LoginException {
        var algorithm = token.getHeader().getAlgorithm();
        if (!(algorithm instanceof JWSAlgorithm signature && ALGORITHMS.contains(signature))) {
            throw invalid("its algorithm '%s' is not an RSA or ECDSA signature".formatted(algorithm));
        }
        var validator = new IDTokenValidator(
                new Issuer(config.issuer()),
                new ClientID(config.clientId()),
                new JWSVerificationKeySelector<SecurityContext>(ALGORITHMS, new ImmutableJWKSet<>(keys)),
                null);
        try {
            var claims = validator.validate(token, new Nonce(nonce));
            // The library does not compare this claim.
            var party = claims.getStringClaim("azp");
            if (party == null ? claims.getAudience().size() > 1 : !party.equals(config.clientId())) {
                throw invalid("its authorized party (azp) is not '%s'".formatted(config.clientId()));
            }
            return claims.toJSONObject();
        } catch (BadJOSEException | JOSEException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static LoginException invalid(String cause) {
        return LoginException.rejected(
                "The provider's ID token is invalid: %s.".formatted(LoginException.quote(cause)));
    }
}
