package io.moorage.master.login;

import io.moorage.engine.change.IssuedToken;
import io.moorage.master.identity.GroupMapping;
import io.moorage.master.identity.OidcConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What the provider states about a user, and the principal and rights that follow from it. */
record UserClaims(OidcConfig config, Map<String, Object> claims) {
    /** No whitespace, invisible characters, quotes or backslashes, which could forge a line of a log or a table. */
    private static final Pattern NAME = Pattern.compile("[^\\p{Z}\\p{C}\"\\\\]{1,255}");

    boolean hasNameAndGroups() {
        return find(config.nameClaim()).isPresent()
                && (config.trustEmail()
                        || !config.nameClaim().equals("email")
                        || find("email_verified").isPresent())
                && find(config.groupsClaim()).isPresent();
    }

    String principal() throws LoginException {
        var claim = config.nameClaim();
        if (!(find(claim).orElse(null) instanceof String name)) {
            throw LoginException.rejected(
                    "The provider sent no text in the claim '%s'. Ask an operator to check --oidc-name-claim and --oidc-scopes."
                            .formatted(claim));
        }
        if (!NAME.matcher(name).matches()) {
            throw LoginException.rejected(
                    "The claim '%s' must have 1 to 255 visible characters, without spaces, double quotes or backslashes."
                            .formatted(claim));
        }
        if (claim.equals("email") && find("email_verified").isEmpty() && !config.trustEmail()) {
            throw LoginException.rejected(
                    "The provider does not say whether the address '%s' is verified. Ask an operator to set --oidc-name-claim, or --oidc-trust-email if users cannot choose their address."
                            .formatted(name));
        }
        // Some providers send this claim as text.
        if (claim.equals("email")
                && !find("email_verified").map(String::valueOf).orElse("true").equals("true")) {
            throw LoginException.rejected(
                    "The provider has not verified the address '%s'. Verify it and sign in again.".formatted(name));
        }
        // Messages put single quotes around principals. The percent sign is escaped so that names stay distinct.
        return IssuedToken.SSO_PREFIX + name.replace("%", "%25").replace("'", "%27");
    }

    GroupMapping.Rights rights() throws LoginException {
        var value = find(config.groupsClaim());
        List<?> values = value.orElse(null) instanceof List<?> list
                ? list
                : value.stream().toList();
        var groups = values.stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
        var rights = config.groups().get().rightsOf(groups);
        if (rights.isEmpty()
                && claims.get("_claim_names") instanceof Map<?, ?> moved
                && moved.containsKey(config.groupsClaim())) {
            throw LoginException.rejected(
                    "Cannot sign in '%s': the user has too many groups for the provider to send. Ask an operator to use app roles, with --oidc-groups-claim roles."
                            .formatted(principal()));
        }
        if (rights.isEmpty()) {
            var cause = groups.isEmpty()
                    ? "the provider sent no groups in the claim '%s'".formatted(config.groupsClaim())
                    : "none of the user's groups (%s) has access to this cluster"
                            .formatted(LoginException.quote(String.join(", ", groups)));
            throw LoginException.rejected(
                    "Cannot sign in '%s': %s. Ask an operator to check --oidc-groups.".formatted(principal(), cause));
        }
        return rights.get();
    }

    /** A name with dots is a path into nested objects, unless a claim has exactly that name. */
    private Optional<Object> find(String name) {
        if (claims.containsKey(name)) {
            return Optional.ofNullable(claims.get(name));
        }
        Object value = claims;
        for (var key : name.split("\\.", -1)) {
            value = value instanceof Map<?, ?> object ? object.get(key) : null;
        }
        return Optional.ofNullable(value);
    }
}
