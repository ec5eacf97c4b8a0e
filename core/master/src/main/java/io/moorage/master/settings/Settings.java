package io.moorage.master.settings;

import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.engine.EngineConfig;
import io.moorage.master.agents.AgentLinkConfig;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Authentication;
import io.moorage.master.identity.GroupMapping;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.OidcConfig;
import io.moorage.master.outbound.AllowedDestination;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The values of all settings at one time, as the parts of a master use them. Immutable. */
public final class Settings {
    private static final int PINGS_MIN = 2;
    private static final int PINGS_MAX = 1_000;
    private static final int WILDCARDS_MAX = 20;

    private final Map<String, String> texts;
    private final Set<String> unreadable;
    private final Map<String, Optional<?>> parsed = new ConcurrentHashMap<>();

    /** @param texts the valid values by name; the other settings have their defaults */
    public Settings(Map<String, String> texts) {
        this(texts, Set.of());
    }

    /** @param unreadable the names of stored values that this master cannot decrypt */
    Settings(Map<String, String> texts, Set<String> unreadable) {
        this.texts = Map.copyOf(texts);
        this.unreadable = Set.copyOf(unreadable);
    }

    /** Returns a copy with other values. An empty one restores the default. */
    Settings with(Map<String, Optional<String>> changes) {
        var next = new HashMap<>(texts);
        changes.forEach((name, text) -> next.compute(name, (same, old) -> text.orElse(null)));
        var rest = new HashSet<>(unreadable);
        rest.removeAll(changes.keySet());
        return new Settings(next, rest);
    }

    /** Returns why values do not go together. */
    public List<String> conflicts(boolean hasClusterSecret) {
        var found = new ArrayList<String>();
        if (isSet(Setting.ARCHIVE) && get(Setting.HISTORY_DAYS) == 0) {
            found.add("With 'archive', 'history-days' must be at least 1, because the archive needs the history.");
        }
        if (!hasClusterSecret && (isSet(Setting.TLS_MIN_VERSION) || isSet(Setting.CERTIFICATE_TTL))) {
            found.add(
                    "'tls-min-version' and 'certificate-ttl' need --cluster-secret, without which masters use no TLS.");
        }
        if (isSet(Setting.OIDC_ISSUER) && !isSet(Setting.OIDC_CLIENT_ID)) {
            found.add("'oidc-issuer' needs 'oidc-client-id'.");
        }
        if (isSet(Setting.OIDC_ISSUER) && !hasClusterSecret && !authenticates(Setting.AUTHENTICATE_CHANGES)) {
            found.add("'oidc-issuer' needs --cluster-secret or --authenticate.");
        }
        if (wildcards().size() > WILDCARDS_MAX) {
            found.add("'acme-wildcards' can have at most %d names.".formatted(WILDCARDS_MAX));
        }
        if (isSet(Setting.ACME_WILDCARDS) && !isSet(Setting.ACME_DNS_COMMAND) && !isSet(Setting.ACME_DNS_SERVER)) {
            found.add("'acme-wildcards' needs 'acme-dns-command' or 'acme-dns-server'.");
        }
        if (isSet(Setting.ACME_DNS_COMMAND) && isSet(Setting.ACME_DNS_SERVER)) {
            found.add("Only one of 'acme-dns-command' and 'acme-dns-server' can be set.");
        }
        if (isSet(Setting.ACME_DNS_SERVER) && !isSet(Setting.ACME_DNS_KEY)) {
            found.add("'acme-dns-server' needs 'acme-dns-key'.");
        }
        return found;
    }

    /** Returns whether logs and outputs are archived, which needs the history. */
    public boolean archivesLogs() {
        return isSet(Setting.ARCHIVE) || get(Setting.HISTORY_DAYS) > 0;
    }

    /** Returns what needs credentials from the local owner, in addition to what the master's own configuration demands. */
    public Authentication authentication(IdentityConfig own) {
        return new Authentication(
                own.readonly() || authenticates(Setting.AUTHENTICATE_READS),
                own.readwrite() || authenticates(Setting.AUTHENTICATE_CHANGES),
                own.frameworks() || authenticates(Setting.AUTHENTICATE_FRAMEWORKS));
    }

    private boolean authenticates(Setting<Boolean> realm) {
        return get(Setting.AUTHENTICATE) || get(realm);
    }

    public Optional<OidcConfig> oidc(Supplier<GroupMapping> groups) {
        return find(Setting.OIDC_ISSUER)
                .flatMap(issuer -> find(Setting.OIDC_CLIENT_ID)
                        .map(clientId -> new OidcConfig(
                                issuer,
                                clientId,
                                find(Setting.OIDC_CLIENT_SECRET),
                                find(Setting.OIDC_CA).orElse(List.of()),
                                get(Setting.OIDC_SCOPES),
                                get(Setting.OIDC_NAME_CLAIM),
                                get(Setting.OIDC_TRUST_EMAIL),
                                get(Setting.OIDC_GROUPS_CLAIM),
                                get(Setting.OIDC_TOKEN_TTL),
                                groups)));
    }

    public Duration renewedTokenTtl() {
        return get(Setting.RENEWED_TOKEN_TTL);
    }

    public Duration certificateTtl() {
        return get(Setting.CERTIFICATE_TTL);
    }

    public boolean allowsTls12() {
        return get(Setting.TLS_MIN_VERSION).equals("1.2");
    }

    public Set<PluginId> trusted() {
        return Set.copyOf(find(Setting.TRUST).orElse(List.of()));
    }

    public List<AllowedDestination> destinations() {
        return find(Setting.ALLOW_HTTP).orElse(List.of());
    }

    /** Returns the defaults with the settings of pings. */
    public AgentLinkConfig agentLinks(AgentLinkConfig defaults) {
        return new AgentLinkConfig(
                find(Setting.AGENT_PING_TIMEOUT).orElse(defaults.pingInterval()),
                find(Setting.AGENT_PINGS_MISSED)
                        .map(missed -> Math.clamp(missed, PINGS_MIN, PINGS_MAX))
                        .orElse(defaults.pingsMissedMax()),
                defaults.fileTimeout(),
                defaults.mesh());
    }

    /** Returns the defaults with the agents' timeouts. An agent without a connection misses pings too. */
    public EngineConfig engine(EngineConfig defaults, AgentLinkConfig links) {
        var reregistration = find(Setting.AGENT_REREGISTER_TIMEOUT).orElse(defaults.agentReregisterTimeout());
        var silence = links.pingInterval().multipliedBy(links.pingsMissedMax());
        return new EngineConfig(
                reregistration,
                Setting.OF_ELECTION.stream().anyMatch(this::isSet)
                        ? Collections.min(List.of(reregistration, silence))
                        : defaults.agentAwayMax(),
                find(Setting.AGENT_AGE).orElse(defaults.unreachableAgentAge()),
                defaults.offerTimeout(),
                defaults.allocation(),
                defaults.decisionsKept(),
                defaults.preemptAfter(),
                defaults.launchPolicy(),
                defaults.fairShareAfter());
    }

    /** Returns the URL without a final slash. */
    public Optional<String> publicUrl() {
        return find(Setting.PUBLIC_URL).map(url -> url.toString().replaceFirst("/+$", ""));
    }

    public List<String> wildcards() {
        return find(Setting.ACME_WILDCARDS).orElse(List.of()).stream()
                .distinct()
                .toList();
    }

    public boolean renewsExpired() {
        return get(Setting.RENEW_EXPIRED);
    }

    /** Returns the ACLs with the limits on root and on roles. */
    public Acls limit(Acls acls) {
        return acls.onlyIn(roles()).submittingRoot(get(Setting.ROOT_SUBMISSIONS));
    }

    /** Adds the settings that Mesos' {@code /flags} shows. */
    public void addTo(Map<String, String> mesosFlags) {
        mesosFlags.put("root_submissions", String.valueOf(get(Setting.ROOT_SUBMISSIONS)));
        if (!roles().isEmpty()) {
            mesosFlags.put("roles", roles().stream().map(Role::value).sorted().collect(Collectors.joining(",")));
        }
    }

    /** Returns whether this master cannot decrypt the stored value. */
    public boolean isUnreadable(Setting<?> setting) {
        return unreadable.contains(setting.name());
    }

    boolean differ(Settings other, List<Setting<?>> among) {
        return among.stream()
                .anyMatch(setting -> !text(setting).equals(other.text(setting))
                        || isUnreadable(setting) != other.isUnreadable(setting));
    }

    Optional<String> text(Setting<?> setting) {
        return Optional.ofNullable(texts.get(setting.name()));
    }

    private Set<Role> roles() {
        return Set.copyOf(find(Setting.ROLES).orElse(List.of()));
    }

    private boolean isSet(Setting<?> setting) {
        return texts.containsKey(setting.name());
    }

    /** For a setting whose default is no value. */
    public <T> Optional<T> find(Setting<T> setting) {
        return isSet(setting) ? Optional.of(get(setting)) : Optional.empty();
    }

    @SuppressWarnings("unchecked") // Each entry comes from the type of its setting.
    public <T> T get(Setting<T> setting) {
        return (T) parsed.computeIfAbsent(
                        setting.name(),
                        name -> setting.type().parse(text(setting).orElse(setting.defaultText())))
                .orElseThrow();
    }
}
