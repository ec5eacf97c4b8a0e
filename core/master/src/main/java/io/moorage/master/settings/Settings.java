package io.moorage.master.settings;

import io.moorage.api.Role;
import io.moorage.master.acme.AcmeConfig;
import io.moorage.master.alerts.AlertConfig;
import io.moorage.master.backup.BackupSchedule;
import io.moorage.master.bundles.BundleConfig;
import io.moorage.master.identity.Acls;
import io.moorage.master.snapshots.SnapshotConfig;
import io.moorage.master.taskhistory.HistoryConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The values of all settings at one time, as the parts of a master use them. Immutable. */
public final class Settings {
    private final Map<String, String> texts;
    private final Optional<AcmeConfig> acme;
    private final HistoryConfig history;

    /** @param texts the valid values by name; the other settings have their defaults */
    public Settings(Map<String, String> texts) {
        this.texts = Map.copyOf(texts);
        // These two are read often.
        acme = find(Setting.ACME_DIRECTORY)
                .map(url -> new AcmeConfig(
                        url, find(Setting.ACME_EMAIL), find(Setting.ACME_CA).orElse(List.of())));
        history = new HistoryConfig(
                Duration.ofDays(get(Setting.HISTORY_DAYS)), get(Setting.HISTORY_MAX), find(Setting.ARCHIVE_QUOTA));
    }

    public BackupSchedule backups() {
        return new BackupSchedule(get(Setting.BACKUP_INTERVAL), get(Setting.BACKUP_KEEP));
    }

    public Optional<AlertConfig> alerts() {
        return find(Setting.ALERT_WEBHOOK).map(webhook -> new AlertConfig(webhook, get(Setting.ALERT_AFTER)));
    }

    public Optional<AcmeConfig> acme() {
        return acme;
    }

    public boolean renewsExpired() {
        return get(Setting.RENEW_EXPIRED);
    }

    /** Returns the ACLs with the limits on root and on roles. */
    public Acls limit(Acls acls) {
        return acls.onlyIn(roles()).submittingRoot(get(Setting.ROOT_SUBMISSIONS));
    }

    public HistoryConfig history() {
        return history;
    }

    public BundleConfig bundles() {
        return new BundleConfig(get(Setting.BUNDLE_MAX), get(Setting.BUNDLE_QUOTA));
    }

    public SnapshotConfig snapshots() {
        return new SnapshotConfig(find(Setting.SNAPSHOT_QUOTA), Duration.ofHours(get(Setting.SNAPSHOT_VERIFY_HOURS)));
    }

    public long checkpointQuotaBytes() {
        return get(Setting.CHECKPOINT_QUOTA);
    }

    /** Adds the settings that Mesos' {@code /flags} shows. */
    public void addTo(Map<String, String> mesosFlags) {
        mesosFlags.put("root_submissions", String.valueOf(get(Setting.ROOT_SUBMISSIONS)));
        if (!roles().isEmpty()) {
            mesosFlags.put("roles", roles().stream().map(Role::value).sorted().collect(Collectors.joining(",")));
        }
    }

    Optional<String> text(Setting<?> setting) {
        return Optional.ofNullable(texts.get(setting.name()));
    }

    private Set<Role> roles() {
        return find(Setting.ROLES).orElse(Set.of());
    }

    /** For a setting whose default is no value. */
    private <T> Optional<T> find(Setting<T> setting) {
        return text(setting).flatMap(setting.type()::parse);
    }

    private <T> T get(Setting<T> setting) {
        return setting.type().parse(text(setting).orElse(setting.defaultText())).orElseThrow();
    }
}
