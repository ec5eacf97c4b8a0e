package io.moorage.master.identity;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.engine.change.IssuedToken;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/**
 * Who asks.
 *
 * @param principal absent for one who was not asked
 * @param roles to which a token confines them, with those below them; empty if none does
 * @param readOnly whether a token lets them only look
 * @param owner whether they can read the master's own key, and so may do everything whatever lists say
 * @param token by whose id their access ends when it is revoked
 * @param scope present for a renewed token
 * @param exemptFromAcls whether an administrator has granted the scope, which then replaces the ACLs
 */
public record Caller(
        Optional<String> principal,
        List<Role> roles,
        boolean readOnly,
        boolean owner,
        Optional<String> token,
        Optional<TokenScope> scope,
        boolean exemptFromAcls) {
    /** The local owner without a token, or the caller of a public route. ACLs apply as to a caller without a principal. */
    public static final Caller ANYBODY = new Caller(Optional.empty(), List.of(), false, false, Optional.empty());

    /** A caller without credentials, where only changes are authenticated. */
    public static final Caller VISITOR = new Caller(Optional.empty(), List.of(), true, false, Optional.empty());

    /** Whoever can read the key of a master on its own host. */
    public static final Caller OWNER = new Caller(Optional.of("owner"), List.of(), false, true, Optional.empty());

    static final String READ_ONLY_ADVICE = "Your token is read-only. Request a token with write access.";

    private static final String KEY = "identity.caller";

    public Caller {
        roles = List.copyOf(roles);
    }

    public Caller(
            Optional<String> principal, List<Role> roles, boolean readOnly, boolean owner, Optional<String> token) {
        this(principal, roles, readOnly, owner, token, Optional.empty(), false);
    }

    /** Returns the bearer of a renewed token. */
    static Caller renewed(String principal, List<Role> roles, String holder, TokenScope scope, boolean exemptFromAcls) {
        boolean readOnly = scope == TokenScope.READ || scope == TokenScope.MONITORING;
        return new Caller(
                Optional.of(principal),
                roles,
                readOnly,
                false,
                Optional.of(holder),
                Optional.of(scope),
                exemptFromAcls);
    }

    static Caller of(String principal) {
        return new Caller(Optional.of(principal), List.of(), false, false, Optional.empty());
    }

    static Caller of(IssuedToken token) {
        return new Caller(
                Optional.of(token.principal()), token.roles(), token.readOnly(), false, Optional.of(token.id()));
    }

    /** Whom the gate found to ask. */
    public static Caller of(RoutingContext context) {
        return context.get(KEY) instanceof Caller caller ? caller : ANYBODY;
    }

    void remember(RoutingContext context) {
        context.put(KEY, this);
    }

    /** Makes the user whom the identity provider has confirmed the caller of the request. */
    public static void signIn(RoutingContext context, String principal) {
        of(principal).remember(context);
    }

    /** Whether the caller's token is from a single sign-on. */
    public boolean signedIn() {
        return principal.filter(name -> name.startsWith(IssuedToken.SSO_PREFIX)).isPresent();
    }

    /** Tells a caller who was denied access what to ask for. */
    public String denialAdvice() {
        return confined()
                ? "Your token is limited to the roles %s. Ask an administrator for another token, or to check the master's ACLs."
                        .formatted(roles.stream().map(Role::value).toList())
                : "Ask an administrator to update the master's ACLs.";
    }

    /** Like {@link #denialAdvice}, for an action that a read-only token never allows. */
    public String writeDenialAdvice() {
        return hasReadOnlyToken() ? READ_ONLY_ADVICE : denialAdvice();
    }

    boolean hasReadOnlyToken() {
        return readOnly && token.isPresent();
    }

    boolean confined() {
        return !roles.isEmpty();
    }

    public boolean within(Role role) {
        return roles.isEmpty() || roles.stream().anyMatch(role::within);
    }

    /** A framework is theirs if all of it is; one that is in no role is its own principal's alone. */
    boolean within(FrameworkInfo framework) {
        if (confined() && Tenancy.declaredBy(framework)) {
            return false; // It may have, or have had, the tasks of any role.
        }
        return !confined()
                || (framework.roles().isEmpty()
                        ? principal.isPresent() && principal.equals(framework.principal())
                        : framework.roles().stream().allMatch(this::within));
    }

    /** Returns the caller for whom a plugin acts. */
    public static Caller of(Requester user) {
        boolean owner = user.principal().equals(OWNER.principal()) && !user.confined();
        return new Caller(user.principal(), user.roles(), false, owner, Optional.empty());
    }
}
