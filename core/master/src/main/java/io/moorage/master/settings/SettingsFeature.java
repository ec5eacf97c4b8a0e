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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows and changes the settings, and stores the flags of a master that leads. */
public final class SettingsFeature implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsFeature.class);
    private static final Ticket UNANSWERED = new Ticket(0);
    private static final long RETRY_MILLIS = 2_000;

    private final MasterContext master;
    private final StoredSettings stored;
    private final boolean archived;
    private final Supplier<List<Set<String>>> otherMasters;

    /** Only the loop uses this. */
    private long term = -1;

    /** @param otherMasters their capabilities */
    public SettingsFeature(
            MasterContext master, StoredSettings stored, boolean archived, Supplier<List<Set<String>>> otherMasters) {
        this.master = master;
        this.stored = stored;
        this.archived = archived;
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
        var changed = List.copyOf(names.keySet());
        AuditLog.asked(call.context(), JsonObject.of("settings", changed));
        call.submit(
                ticket -> new Command.ChangeRules(ticket, entries, Optional.empty(), Optional.empty()),
                new SettingsApi.ChangedSettings(changed));
    }

    private void check(Setting<?> setting, String text) {
        try {
            setting.check(text, archived);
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
