package io.moorage.master.settings;

import io.moorage.api.Epoch;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.RuleFile;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.SettingsApi;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows and changes the settings, and stores the flags of a master that leads. */
public final class SettingsFeature implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsFeature.class);
    private static final Ticket UNANSWERED = new Ticket(0);
    private static final long RETRY_MILLIS = 2_000;

    private final MasterContext master;
    private final StoredSettings stored;
    private final boolean hasClusterSecret;
    private final ChangeCheck changeCheck;
    private final Supplier<List<Set<String>>> otherMasters;

    /** Only the loop uses this. */
    private long term = -1;

    /** Checks a change of the settings before it is made. */
    public interface ChangeCheck {
        /** Returns what the operator must know or do. Throws for a change that could lose objects. Blocks. */
        List<String> check(Settings before, Settings after) throws IOException;
    }

    /** @param otherMasters their capabilities */
    public SettingsFeature(
            MasterContext master,
            StoredSettings stored,
            boolean hasClusterSecret,
            ChangeCheck changeCheck,
            Supplier<List<Set<String>>> otherMasters) {
        this.master = master;
        this.stored = stored;
        this.hasClusterSecret = hasClusterSecret;
        this.changeCheck = changeCheck;
        this.otherMasters = otherMasters;
        master.vertx().setPeriodic(RETRY_MILLIS, timer -> maintain());
    }

    /** Called on the loop after each turn. */
    public void released(Epoch epoch, ClusterRules rules) {
        if (epoch.term() != term) {
            term = epoch.term();
            storeFlags(epoch, rules);
            Setting.ALL.forEach(
                    setting -> stored.warning(setting, rules).ifPresent(warning -> LOG.warn("{}", warning)));
        }
    }

    @Override
    public void mount(Routes routes) {
        routes.read(SettingsApi.GET_SETTINGS, call -> {
            var rules = master.authority().rules().current().stored();
            return new SettingsApi.ClusterSettings(Setting.ALL.stream()
                    .map(setting -> describe(setting, rules))
                    .toList());
        });
        routes.handle(SettingsApi.CHANGE_SETTINGS, this::change);
    }

    /** A full queue or another change may have dropped the flags. */
    private void maintain() {
        var published = master.loop().published();
        if (published.leads()) {
            var rules = published.state().decided().rules();
            published.epoch().ifPresent(epoch -> storeFlags(epoch, rules));
        }
    }

    private void storeFlags(Epoch epoch, ClusterRules rules) {
        var entries = stored.unstoredFlags(rules, master.peers().self().toString(), Instant.now());
        if (!entries.isEmpty()) {
            master.loop()
                    .offer(
                            epoch,
                            new Command.ChangeRules(
                                    UNANSWERED, entries, Optional.empty(), Optional.of(rules.version())));
        }
    }

    private void change(Call<SettingsApi.SettingValues, SettingsApi.ChangedSettings> call) {
        var values = call.body().set().orElse(Map.of());
        var author = call.caller().principal().orElse("anonymous");
        var now = Instant.now();
        var entries = new TreeMap<String, RuleFile>();
        var names = new TreeMap<String, Optional<String>>();
        call.body().unset().orElse(List.of()).forEach(name -> names.put(name, Optional.empty()));
        values.forEach((name, text) -> {
            check(Setting.named(name), text);
            if (names.put(name, Optional.of(text)) != null) {
                throw new IllegalArgumentException("Cannot both set and unset '%s'.".formatted(name));
            }
        });
        if (names.isEmpty()) {
            throw new IllegalArgumentException("The request must name a setting in 'set' or 'unset'.");
        }
        names.forEach((name, value) -> {
            var setting = Setting.named(name);
            entries.put(StoredSettings.key(setting), stored.encode(setting, value, "set", author, now));
        });
        if (otherMasters.get().stream().anyMatch(PreviousRelease::ignoresSettings)) {
            throw new HttpException(
                    409,
                    "Cannot change the settings: a master of the previous release would ignore them. Upgrade all masters first.");
        }
        var rules = master.authority().rules().current().stored();
        var before = stored.in(rules);
        var after = before.with(names);
        for (var conflict : after.conflicts(hasClusterSecret)) {
            if (!before.conflicts(hasClusterSecret).contains(conflict)) {
                throw new IllegalArgumentException(conflict);
            }
        }
        var changed = List.copyOf(names.keySet());
        AuditLog.asked(call.context(), JsonObject.of("settings", changed));
        // The check of the stores holds only for the version that it has seen.
        var version = Optional.of(rules.version()).filter(any -> before.differ(after, Setting.OF_STORES));
        master.vertx()
                .executeBlocking(() -> changeCheck.check(before, after), false)
                .onSuccess(ofStores -> call.submit(
                        ticket -> new Command.ChangeRules(ticket, entries, Optional.empty(), version),
                        new SettingsApi.ChangedSettings(
                                changed,
                                Stream.concat(ofStores.stream(), notes(changed, before, after).stream())
                                        .toList())))
                .onFailure(call.context()::fail);
    }

    private static List<String> notes(List<String> changed, Settings before, Settings after) {
        var notes = new ArrayList<String>();
        if (before.archivesLogs() != after.archivesLogs()) {
            notes.add("The archiving of logs %s when a leader is next elected. Restart the leader."
                    .formatted(after.archivesLogs() ? "starts" : "stops"));
        }
        if (Setting.OF_ELECTION.stream().anyMatch(setting -> changed.contains(setting.name()))) {
            notes.add("The agents' timeouts apply when a leader is next elected. Restart the leader.");
        }
        if (!before.trusted().equals(after.trusted())) {
            notes.add("A running plugin keeps the restrictions of its code until 'moor plugin restart'.");
        }
        if (changed.contains(Setting.ALLOW_HTTP.name())) {
            notes.add("A plugin that checks its own destinations learns the new ones with 'moor plugin restart'.");
        }
        if (changed.contains(Setting.ACME_WILDCARDS.name())
                && after.text(Setting.ACME_WILDCARDS).isPresent()
                && after.text(Setting.ACME_DIRECTORY).isEmpty()) {
            notes.add("The wildcards are ordered once 'acme-directory' is set.");
        }
        return notes;
    }

    private static void check(Setting<?> setting, String text) {
        try {
            setting.check(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Invalid value for '%s'. %s".formatted(setting.name(), e.getMessage()), e);
        }
    }

    private SettingsApi.ClusterSetting describe(Setting<?> setting, ClusterRules rules) {
        var entry = StoredSettings.entry(setting, rules);
        return new SettingsApi.ClusterSetting(
                setting.name(),
                stored.in(rules).text(setting).map(setting::shown),
                setting.defaultText(),
                setting.help(),
                entry.map(file -> file.source().equals("set") ? file.author() : file.source()),
                entry.map(RuleFile::writtenAt),
                stored.warning(setting, rules));
    }
}
