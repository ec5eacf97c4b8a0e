package io.moorage.master.identity;

import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.state.Decided;
import io.moorage.master.loop.MasterLoop;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rules in force on this master: the newest stored files that it knows, and its flags for the others. Thread-safe. */
public final class ActiveRules {
    /** The author of a file that was stored as the flags had it. */
    public static final String FIRST_FLAG = "start";

    private static final Logger LOG = LoggerFactory.getLogger(ActiveRules.class);

    private final IdentityConfig flags;
    private final MasterLoop loop;
    private final BiFunction<ClusterRules, Acls, Acls> limits;
    private final Supplier<Decided> committed;
    private final PasswordHasher hasher = new PasswordHasher(StoredPasswords.Salt::hash);
    private volatile Version current;

    /** One version of the rules, parsed. */
    public record Version(ClusterRules stored, LaunchPolicy launchPolicy, Acls acls, Passwords credentials) {}

    /** @param limits adds what the settings in the rules forbid to the ACLs */
    public ActiveRules(
            IdentityConfig flags,
            MasterLoop loop,
            Supplier<Decided> committed,
            BiFunction<ClusterRules, Acls, Acls> limits) {
        this.limits = limits;
        this.flags = flags;
        this.loop = loop;
        this.committed = committed;
        current = parse(ClusterRules.NONE, flags.credentials());
    }

    /** Returns the same object until the rules change. */
    public Version current() {
        // On a standby, either of the two can be ahead.
        advance(committed.get().rules());
        advance(loop.readable().state().decided().rules());
        return current;
    }

    /** Returns the form of a file that may be written to the registry. Slow for credentials. */
    public String encode(RuleContent content) {
        return content.kind() == RuleKind.CREDENTIALS
                ? hasher.encode(content.credentials(), current().credentials())
                : content.text();
    }

    /** Returns the rights of the identity provider's groups. Without a file, no group has any. */
    public GroupMapping groups() {
        return text(current().stored(), RuleKind.OIDC_GROUPS)
                .or(() -> flags.ruleFlags().stream()
                        .filter(flag -> flag.kind() == RuleKind.OIDC_GROUPS)
                        .map(RuleContent::text)
                        .findFirst())
                .map(GroupMapping::parse)
                .orElseGet(() -> new GroupMapping(Map.of()));
    }

    /** Returns false if the stored rules may have changed without this master's knowledge. */
    boolean settled() {
        return loop.readable().leads()
                || (loop.registryCaughtUp()
                        && Stream.of(RuleKind.values())
                                .map(RuleKind::key)
                                .flatMap(key -> Stream.ofNullable(
                                        current().stored().files().get(key)))
                                .allMatch(file -> file.author().equals(FIRST_FLAG)));
    }

    private void advance(ClusterRules stored) {
        if (stored.version() > current.stored().version()) {
            synchronized (this) {
                if (stored.version() > current.stored().version()) {
                    current = parse(stored, current.credentials());
                }
            }
        }
    }

    private Version parse(ClusterRules stored, Passwords previous) {
        var acls = text(stored, RuleKind.ACLS).map(ActiveRules::acls).orElse(flags.acls());
        return new Version(
                stored,
                stored.launchPolicy().orElse(flags.launchPolicy()),
                limits.apply(stored, acls),
                text(stored, RuleKind.CREDENTIALS)
                        .<Passwords>map(text -> hasher.decode(text, previous))
                        .orElse(flags.credentials()));
    }

    private static Optional<String> text(ClusterRules stored, RuleKind kind) {
        return Optional.ofNullable(stored.files().get(kind.key()))
                .map(file -> file.content().toUtf8());
    }

    /** A newer master may have stored an action that this one lacks. */
    private static Acls acls(String text) {
        try {
            return Acls.parse(text);
        } catch (IllegalArgumentException e) {
            LOG.error(
                    "Cannot read the stored ACLs, so this master denies every action. Upgrade it. {}", e.getMessage());
            return Acls.parse("{\"permissive\": false}");
        }
    }
}
