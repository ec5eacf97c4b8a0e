package io.moorage.master.settings;

import io.moorage.api.Role;
import io.moorage.master.backup.BackupSchedule;
import io.moorage.master.outbound.OperatorWebhook;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One setting of a cluster, and the table of all. The flags, the API and the reference come from it.
 *
 * @param name also the name of its flag
 * @param defaultText a valid value, or else words for the absence of one, such as "no limit"
 */
public record Setting<T>(String name, SettingType<T> type, String defaultText, String help) {
    static final Setting<Duration> BACKUP_INTERVAL =
            new Setting<>("backup-interval", SettingType.time(Duration.ofDays(365)), "1h", "time between backups");

    static final Setting<Integer> BACKUP_KEEP = new Setting<>(
            "backup-keep",
            SettingType.number("N", 1, BackupSchedule.KEEP_MAX),
            "72",
            "number of backups to keep; only a new backup displaces an old one");

    static final Setting<OperatorWebhook> ALERT_WEBHOOK = new Setting<>(
            "alert-webhook",
            SettingType.WEBHOOK,
            "none",
            "post cluster problems to this URL when they start and end; file:///PATH keeps it out of the process list");

    static final Setting<Duration> ALERT_AFTER = new Setting<>(
            "alert-after",
            SettingType.time(Duration.ofHours(1)),
            "30s",
            "how long a critical problem lasts before it is sent, and the time between messages and retries. "
                    + "A warning waits 4 times as long, and an end twice as long, or longer after flapping or a failover");

    static final Setting<URI> ACME_DIRECTORY = new Setting<>(
            "acme-directory",
            SettingType.HTTPS_URL,
            "none",
            "order the certificates of routes from this ACME service, and accept its terms");

    static final Setting<String> ACME_EMAIL =
            new Setting<>("acme-email", SettingType.EMAIL, "none", "contact address for the ACME account");

    static final Setting<List<X509Certificate>> ACME_CA = new Setting<>(
            "acme-ca",
            SettingType.CERTIFICATES,
            "those of the host",
            "PEM certificates to trust for connections to the ACME service");

    static final Setting<Boolean> RENEW_EXPIRED = new Setting<>(
            "renew-expired-certificates",
            SettingType.SWITCH,
            "true",
            "let agents return after any time offline: renew an expired certificate unless it was replaced or its agent was marked gone");

    static final Setting<Boolean> ROOT_SUBMISSIONS = new Setting<>(
            "root-submissions", SettingType.SWITCH, "true", "allow tasks to run as root, subject to the ACLs");

    static final Setting<Set<Role>> ROLES = new Setting<>(
            "roles", SettingType.ROLES, "any role", "roles that Mesos API frameworks may use in addition to *");

    static final Setting<Integer> HISTORY_DAYS = new Setting<>(
            "history-days",
            SettingType.number("DAYS", 0, 3_650),
            "30",
            "how long finished tasks stay in the history and the archive; 0 keeps none");

    static final Setting<Long> HISTORY_MAX = new Setting<>(
            "history-max",
            SettingType.LARGE_SIZE,
            "2GB",
            "size of the task history, beyond which the top-level role with the most tasks loses its oldest");

    static final Setting<Long> ARCHIVE_QUOTA = new Setting<>(
            "archive-quota",
            SettingType.LARGE_SIZE,
            "no limit",
            "size of one top-level role's files in the archive, beyond which it loses its oldest tasks");

    static final Setting<Long> BUNDLE_MAX =
            new Setting<>("bundle-max", SettingType.SIZE, "1GB", "size of one uploaded directory");

    static final Setting<Long> BUNDLE_QUOTA = new Setting<>(
            "bundle-quota",
            SettingType.SIZE,
            "50GB",
            "size of all uploaded directories and stored images of one tenant");

    static final Setting<Long> SNAPSHOT_QUOTA = new Setting<>(
            "snapshot-quota",
            SettingType.LARGE_SIZE,
            "enough for full copies",
            "size of one top-level role's snapshots, beyond which new ones fail");

    static final Setting<Integer> SNAPSHOT_VERIFY_HOURS = new Setting<>(
            "snapshot-verify-hours",
            SettingType.number("HOURS", 1, Integer.MAX_VALUE),
            "168",
            "how often the leader reads all of a volume's snapshots to find damage");

    static final Setting<Long> CHECKPOINT_QUOTA = new Setting<>(
            "checkpoint-quota",
            SettingType.SIZE,
            "100GB",
            "size of the checkpoints of one top-level role's engines, beyond which new ones fail");

    public static final List<Setting<?>> ALL = List.of(
            BACKUP_INTERVAL,
            BACKUP_KEEP,
            ALERT_WEBHOOK,
            ALERT_AFTER,
            ACME_DIRECTORY,
            ACME_EMAIL,
            ACME_CA,
            RENEW_EXPIRED,
            ROOT_SUBMISSIONS,
            ROLES,
            HISTORY_DAYS,
            HISTORY_MAX,
            ARCHIVE_QUOTA,
            BUNDLE_MAX,
            BUNDLE_QUOTA,
            SNAPSHOT_QUOTA,
            SNAPSHOT_VERIFY_HOURS,
            CHECKPOINT_QUOTA);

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
        return type.equals(SettingType.WEBHOOK);
    }

    /**
     * Throws {@link IllegalArgumentException} for an invalid value, without repeating it.
     *
     * @param archived whether the masters have an archive
     */
    public void check(String text, boolean archived) {
        if (text.isBlank() || text.length() > LENGTH_MAX || type.parse(text).isEmpty()) {
            throw new IllegalArgumentException("Expected %s.".formatted(type.expected()));
        }
        if (equals(HISTORY_DAYS) && archived && Integer.parseInt(text) == 0) {
            throw new IllegalArgumentException("Expected at least 1, because the archive needs the history.");
        }
        if (equals(ARCHIVE_QUOTA) && !archived) {
            throw new IllegalArgumentException("The masters have no --archive.");
        }
    }

    /** Returns what an administrator sees of a valid value. */
    String shown(String text) {
        if (type.equals(SettingType.CERTIFICATES)) {
            return SettingType.CERTIFICATES.parse(text).orElseThrow().stream()
                    .map(certificate -> certificate.getSubjectX500Principal().getName())
                    .collect(Collectors.joining("; "));
        }
        return isSecret() ? "hidden, at " + type.parse(text).orElseThrow() : text;
    }
}
