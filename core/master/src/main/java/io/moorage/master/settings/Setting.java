package io.moorage.master.settings;

import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.master.outbound.AllowedDestination;
import io.moorage.master.outbound.OperatorWebhook;
import io.moorage.master.tokens.TokenIssuer;
import io.moorage.trust.TrustedPeers;
import io.moorage.workload.format.Units;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One setting of a cluster, and the table of all. The flags, the API and the reference come from it.
 *
 * @param name also the name of its flag
 * @param defaultText a valid value, or else words for the absence of one, such as "no limit"
 */
public record Setting<T>(String name, SettingType<T> type, String defaultText, String help) {
    public static final int BACKUPS_KEPT_MAX = 1_000;

    public static final Setting<Duration> BACKUP_INTERVAL =
            new Setting<>("backup-interval", SettingType.time(Duration.ofDays(365)), "1h", "time between backups");

    public static final Setting<Integer> BACKUP_KEEP = new Setting<>(
            "backup-keep",
            SettingType.number("N", 1, BACKUPS_KEPT_MAX),
            "72",
            "number of backups to keep; only a new backup displaces an old one");

    static final Setting<URI> PUBLIC_URL = new Setting<>(
            "public-url",
            SettingType.BASE_URL,
            "none",
            "where browsers and git servers reach the masters, for webhooks and links to the console");

    public static final Setting<OperatorWebhook> ALERT_WEBHOOK = new Setting<>(
            "alert-webhook",
            SettingType.WEBHOOK,
            "none",
            "post cluster problems to this URL when they start and end; file:///PATH keeps it out of the process list");

    public static final Setting<Duration> ALERT_AFTER = new Setting<>(
            "alert-after",
            SettingType.time(Duration.ofHours(1)),
            "30s",
            "how long a critical problem lasts before it is sent, and the time between messages and retries. "
                    + "A warning waits 4 times as long, and an end twice as long, or longer after flapping or a failover");

    public static final Setting<URI> ACME_DIRECTORY = new Setting<>(
            "acme-directory",
            SettingType.HTTPS_URL,
            "none",
            "order the certificates of routes from this ACME service, and accept its terms");

    public static final Setting<String> ACME_EMAIL =
            new Setting<>("acme-email", SettingType.EMAIL, "none", "contact address for the ACME account");

    public static final Setting<List<X509Certificate>> ACME_CA = new Setting<>(
            "acme-ca",
            SettingType.CERTIFICATES,
            "those of the host",
            "PEM certificates to trust for connections to the ACME service");

    public static final Setting<List<String>> ACME_WILDCARDS = new Setting<>(
            "acme-wildcards",
            SettingType.WILDCARDS,
            "none",
            "order these wildcard certificates by DNS challenge, for all routes that they cover");

    public static final Setting<String> ACME_DNS_COMMAND = new Setting<>(
            "acme-dns-command",
            SettingType.PROGRAM,
            "none",
            "the leader runs this with 'present NAME VALUE' and 'cleanup NAME VALUE' for a challenge's TXT record");

    public static final Setting<DnsAddress> ACME_DNS_SERVER = new Setting<>(
            "acme-dns-server", SettingType.DNS_SERVER, "none", "send the TXT records to this server by RFC 2136");

    public static final Setting<TsigKey> ACME_DNS_KEY =
            new Setting<>("acme-dns-key", SettingType.TSIG_KEY, "none", "the TSIG key for that server");

    public static final Setting<DnsAddress> ACME_DNS_RESOLVER = new Setting<>(
            "acme-dns-resolver",
            SettingType.DNS_SERVER,
            "those of the host",
            "finds a challenge's CNAME, zone and name servers; it must see the same zones as the ACME service");

    public static final Setting<Duration> ACME_DNS_WAIT = new Setting<>(
            "acme-dns-wait",
            SettingType.time(Duration.ofHours(1)),
            "10m",
            "how long the zone's name servers may take to get a TXT record");

    static final Setting<Boolean> RENEW_EXPIRED = new Setting<>(
            "renew-expired-certificates",
            SettingType.SWITCH,
            "true",
            "let agents return after any time offline: renew an expired certificate unless it was replaced or its agent was marked gone");

    static final Setting<Boolean> ROOT_SUBMISSIONS = new Setting<>(
            "root-submissions", SettingType.SWITCH, "true", "allow tasks to run as root, subject to the ACLs");

    static final Setting<List<Role>> ROLES = new Setting<>(
            "roles", SettingType.ROLES, "any role", "roles that Mesos API frameworks may use in addition to *");

    public static final Setting<Integer> HISTORY_DAYS = new Setting<>(
            "history-days",
            SettingType.number("DAYS", 0, 3_650),
            "30",
            "how long finished tasks stay in the history and the archive; 0 keeps none");

    public static final Setting<Long> HISTORY_MAX = new Setting<>(
            "history-max",
            SettingType.LARGE_SIZE,
            "2GiB",
            "size of the task history, beyond which the top-level role with the most tasks loses its oldest");

    public static final Setting<Long> ARCHIVE_QUOTA = new Setting<>(
            "archive-quota",
            SettingType.LARGE_SIZE,
            "no limit",
            "size of one top-level role's files in the archive, beyond which it loses its oldest tasks");

    public static final Setting<Long> BUNDLE_MAX =
            new Setting<>("bundle-max", SettingType.SIZE, "1GiB", "size of one uploaded directory");

    public static final Setting<Long> BUNDLE_QUOTA = new Setting<>(
            "bundle-quota",
            SettingType.SIZE,
            "50GiB",
            "size of all uploaded directories and stored images of one tenant");

    public static final Setting<Long> SNAPSHOT_QUOTA = new Setting<>(
            "snapshot-quota",
            SettingType.LARGE_SIZE,
            "enough for full copies",
            "size of one top-level role's snapshots, beyond which new ones fail");

    public static final Setting<Integer> SNAPSHOT_VERIFY_HOURS = new Setting<>(
            "snapshot-verify-hours",
            SettingType.number("HOURS", 1, Integer.MAX_VALUE),
            "168",
            "how often the leader reads all of a volume's snapshots to find damage");

    public static final Setting<Long> CHECKPOINT_QUOTA = new Setting<>(
            "checkpoint-quota",
            SettingType.SIZE,
            "100GiB",
            "size of one top-level role's checkpoints and database backups, beyond which new ones fail");

    public static final Setting<String> ARCHIVE = new Setting<>(
            "archive",
            SettingType.LOCATION,
            "DATA/store of one master",
            "the store for logs, outputs, snapshots, backups and uploads");
    public static final Setting<String> BACKUPS =
            new Setting<>("backups", SettingType.LOCATION, "the archive", "another store for backups");
    public static final Setting<String> BUNDLES = new Setting<>(
            "bundles", SettingType.LOCATION, "the archive", "another store for uploaded directories and checkpoints");
    public static final Setting<Map<PluginId, Map<String, String>>> STORE_SETTINGS = new Setting<>(
            "store-settings",
            SettingType.PLUGIN_SETTINGS,
            "those of --set",
            "the settings of the stores' plugins, such as credentials: one PLUGIN.KEY=VALUE per line");
    public static final Setting<Duration> ARCHIVE_WAIT = new Setting<>(
            "archive-wait", SettingType.SECONDS, "10m", "how long the return of a machine waits for its uploads");
    static final Setting<Boolean> AUTHENTICATE = new Setting<>(
            "authenticate",
            SettingType.SWITCH,
            "false",
            "require authentication even from the local owner; implies all three authenticate-http settings");
    static final Setting<Boolean> AUTHENTICATE_READS = new Setting<>(
            "authenticate-http-readonly", SettingType.SWITCH, "false", "require authentication for read-only requests");
    static final Setting<Boolean> AUTHENTICATE_CHANGES = new Setting<>(
            "authenticate-http-readwrite",
            SettingType.SWITCH,
            "false",
            "require authentication for requests that make changes");
    static final Setting<Boolean> AUTHENTICATE_FRAMEWORKS = new Setting<>(
            "authenticate-http-frameworks",
            SettingType.SWITCH,
            "false",
            "require authentication for Mesos API frameworks");
    static final Setting<Duration> RENEWED_TOKEN_TTL = new Setting<>(
            "renewed-token-ttl",
            SettingType.time(Duration.ofSeconds(10), Duration.ofDays(1)),
            "1h",
            "lifetime of the tokens of renewing credentials and tasks; a task's lasts at least 20s");
    static final Setting<Duration> CERTIFICATE_TTL = new Setting<>(
            "certificate-ttl",
            SettingType.time(Duration.ofMinutes(1), TrustedPeers.CERTIFICATE_LIFE),
            Units.text(TrustedPeers.CERTIFICATE_LIFE),
            "lifetime of new certificates of masters and agents; they are renewed after a third of it, and clocks must differ by less than that");
    static final Setting<String> TLS_MIN_VERSION = new Setting<>(
            "tls-min-version",
            SettingType.text("1.2|1.3", "1.2 or 1.3", "1[.][23]"),
            "1.3",
            "oldest TLS version that HTTPS clients may use");
    public static final Setting<URI> OIDC_ISSUER = new Setting<>(
            "oidc-issuer", SettingType.BASE_URL, "none", "the OpenID Connect provider for single sign-on");
    static final Setting<String> OIDC_CLIENT_ID =
            new Setting<>("oidc-client-id", SettingType.line("ID"), "none", "the cluster's client ID at the provider");
    static final Setting<String> OIDC_CLIENT_SECRET = new Setting<>(
            "oidc-client-secret", SettingType.line(SettingType.FILE), "a public client", "the client's secret");
    static final Setting<List<X509Certificate>> OIDC_CA = new Setting<>(
            "oidc-ca", SettingType.CERTIFICATES, "those of the host", "PEM certificates of the provider's CA");
    static final Setting<List<String>> OIDC_SCOPES = new Setting<>(
            "oidc-scopes",
            SettingType.list(
                    "SCOPE", "scope names", SettingType.text("", "", "[!-~]+").parser()),
            "email,profile",
            "scopes to request besides openid");
    static final Setting<String> OIDC_NAME_CLAIM = new Setting<>(
            "oidc-name-claim", SettingType.line("CLAIM"), "email", "the claim with the user's unique name");
    static final Setting<Boolean> OIDC_TRUST_EMAIL = new Setting<>(
            "oidc-trust-email",
            SettingType.SWITCH,
            "false",
            "accept an email address from a provider that sends no email_verified");
    static final Setting<String> OIDC_GROUPS_CLAIM =
            new Setting<>("oidc-groups-claim", SettingType.line("CLAIM"), "groups", "the claim with the user's groups");
    static final Setting<Duration> OIDC_TOKEN_TTL =
            new Setting<>("oidc-token-ttl", SettingType.time(TokenIssuer.LIFE_MAX), "12h", "how long a sign-in lasts");
    static final Setting<List<PluginId>> TRUST = new Setting<>(
            "trust",
            SettingType.list("PLUGIN", "plugin IDs", id -> Optional.of(new PluginId(id))),
            "none",
            "IDs of installed plugins allowed to call restricted methods such as System.exit, exec and loadLibrary");
    static final Setting<List<AllowedDestination>> ALLOW_HTTP = new Setting<>(
            "allow-http",
            SettingType.list(
                    "PLUGIN=URL",
                    "entries of the form PLUGIN=http[s]://HOST[:PORT][/PATH]",
                    entry -> Optional.of(AllowedDestination.parse(entry))),
            "none",
            "let a plugin send HTTP requests to URLs with this prefix");
    static final Setting<Duration> AGENT_REREGISTER_TIMEOUT = new Setting<>(
            "agent-reregister-timeout",
            SettingType.SECONDS,
            "75s",
            "time for agents to reregister after a failover before they are marked unreachable; for a lost connection, the ping limit also applies");
    static final Setting<Duration> AGENT_PING_TIMEOUT =
            new Setting<>("agent-ping-timeout", SettingType.SECONDS, "15s", "interval between agent pings");
    static final Setting<Integer> AGENT_PINGS_MISSED = new Setting<>(
            "max-agent-ping-timeouts",
            SettingType.number("N", 1, Integer.MAX_VALUE),
            "5",
            "consecutive missed pings before an agent is marked unreachable");
    static final Setting<Duration> AGENT_AGE = new Setting<>(
            "registry-max-agent-age",
            SettingType.seconds(Duration.ofDays(3_650)),
            "two weeks, or ten years with a cluster secret",
            "time before an unreachable agent is considered gone");

    /** The settings that say where the stores are. */
    public static final List<Setting<?>> OF_STORES = List.of(ARCHIVE, BACKUPS, BUNDLES, STORE_SETTINGS);

    /** The settings that a leader reads when it is elected. */
    static final List<Setting<?>> OF_ELECTION =
            List.of(AGENT_REREGISTER_TIMEOUT, AGENT_PING_TIMEOUT, AGENT_PINGS_MISSED, AGENT_AGE);

    public static final List<Setting<?>> ALL = List.of(
            ARCHIVE,
            BACKUPS,
            BUNDLES,
            STORE_SETTINGS,
            BACKUP_INTERVAL,
            BACKUP_KEEP,
            PUBLIC_URL,
            ALERT_WEBHOOK,
            ALERT_AFTER,
            ACME_DIRECTORY,
            ACME_EMAIL,
            ACME_CA,
            ACME_WILDCARDS,
            ACME_DNS_COMMAND,
            ACME_DNS_SERVER,
            ACME_DNS_KEY,
            ACME_DNS_RESOLVER,
            ACME_DNS_WAIT,
            RENEW_EXPIRED,
            ROOT_SUBMISSIONS,
            ROLES,
            HISTORY_DAYS,
            HISTORY_MAX,
            ARCHIVE_QUOTA,
            ARCHIVE_WAIT,
            BUNDLE_MAX,
            BUNDLE_QUOTA,
            SNAPSHOT_QUOTA,
            SNAPSHOT_VERIFY_HOURS,
            CHECKPOINT_QUOTA,
            AUTHENTICATE,
            AUTHENTICATE_READS,
            AUTHENTICATE_CHANGES,
            AUTHENTICATE_FRAMEWORKS,
            RENEWED_TOKEN_TTL,
            CERTIFICATE_TTL,
            TLS_MIN_VERSION,
            OIDC_ISSUER,
            OIDC_CLIENT_ID,
            OIDC_CLIENT_SECRET,
            OIDC_CA,
            OIDC_SCOPES,
            OIDC_NAME_CLAIM,
            OIDC_TRUST_EMAIL,
            OIDC_GROUPS_CLAIM,
            OIDC_TOKEN_TTL,
            TRUST,
            ALLOW_HTTP,
            AGENT_REREGISTER_TIMEOUT,
            AGENT_PING_TIMEOUT,
            AGENT_PINGS_MISSED,
            AGENT_AGE);

    private static final int LENGTH_MAX = 256 << 10;

    public static Optional<Setting<?>> find(String name) {
        return ALL.stream().filter(setting -> setting.name.equals(name)).findFirst();
    }

    /** Throws {@link IllegalArgumentException} for an unknown name, which it does not repeat: it may be a misplaced secret. */
    public static Setting<?> named(String name) {
        return find(name)
                .orElseThrow(() -> new IllegalArgumentException("Unknown setting. Expected one of %s."
                        .formatted(ALL.stream().map(Setting::name).collect(Collectors.joining(", ")))));
    }

    public boolean isSecret() {
        return equals(ALERT_WEBHOOK) || equals(OIDC_CLIENT_SECRET) || equals(STORE_SETTINGS) || equals(ACME_DNS_KEY);
    }

    /** Throws {@link IllegalArgumentException} for an invalid value, without repeating it. */
    public void check(String text) {
        if (text.isBlank() || text.length() > LENGTH_MAX || type.parse(text).isEmpty()) {
            throw new IllegalArgumentException("Expected %s.".formatted(type.expected()));
        }
    }

    /** Returns what an administrator sees of a valid value. */
    String shown(String text) {
        if (type.equals(SettingType.CERTIFICATES)) {
            return SettingType.CERTIFICATES.parse(text).orElseThrow().stream()
                    .map(certificate -> certificate.getSubjectX500Principal().getName())
                    .collect(Collectors.joining("; "));
        }
        if (equals(ALERT_WEBHOOK)) {
            return "hidden, at " + type.parse(text).orElseThrow();
        }
        return isSecret() ? "hidden" : text;
    }
}
