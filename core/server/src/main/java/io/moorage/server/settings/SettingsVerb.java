package io.moorage.server.settings;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.master.settings.Setting;
import io.moorage.protocol.api.SettingsApi;
import io.moorage.server.tokens.OwnerVerb;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "settings",
        description = "Show and change the settings of the cluster.",
        footer = {
            "",
            "show                 list all settings",
            "set NAME=VALUE...    change them on all masters",
            "unset NAME...        restore their defaults",
            "",
            "Names and values are those of the flags in 'moor help master'."
        })
public final class SettingsVerb extends OwnerVerb {

    enum Action {
        show,
        set,
        unset
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.show;

    @Parameters(index = "1..*", paramLabel = "NAME[=VALUE]", description = "the settings to change")
    private List<String> arguments = List.of();

    public SettingsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (arguments.isEmpty() != (action == Action.show)) {
            throw usage("Only 'set' and 'unset' take settings, and they need at least one.");
        }
        switch (action) {
            case show -> show();
            case set -> change(new SettingsApi.SettingValues(Optional.of(values()), Optional.empty()));
            case unset -> change(new SettingsApi.SettingValues(Optional.empty(), Optional.of(arguments)));
        }
        return ExitCode.OK;
    }

    private Map<String, String> values() {
        var values = new HashMap<String, String>();
        for (var argument : arguments) {
            var parts = argument.split("=", 2);
            if (parts.length < 2) {
                throw usage("Expected NAME=VALUE.");
            }
            try {
                values.put(parts[0], SettingOptions.read(Setting.named(parts[0]), parts[1]));
            } catch (IllegalArgumentException e) {
                throw usage(String.valueOf(e.getMessage()));
            }
        }
        return values;
    }

    private void change(SettingsApi.SettingValues values) {
        var request = ApiRequest.of(SettingsApi.CHANGE_SETTINGS).with(values);
        var response =
                send(request).orFail("Cannot change the settings.", "Run 'moor settings' to see those in force.");
        say("Changed on all masters: %s."
                .formatted(String.join(", ", request.read(response).changed())));
        request.read(response).notes().forEach(this::say);
        answer(response.json());
    }

    private void show() {
        var request = ApiRequest.of(SettingsApi.GET_SETTINGS);
        var response = send(request).orFail("Cannot read the settings.", "Use an administrator's token, or --secret.");
        var settings = request.read(response).settings();
        var table = new Table("NAME", "VALUE", "CHANGED", "BY");
        for (var setting : settings) {
            table.row(
                    setting.name(),
                    setting.value().orElse(setting.defaultValue() + " (default)"),
                    setting.changedAt().map(at -> Words.relative(at, now())).orElse("-"),
                    setting.changedBy().orElse("-"));
        }
        say(table);
        settings.forEach(setting -> setting.warning().ifPresent(warning -> say("Warning: " + warning)));
        answer(response.json());
    }

    private FailedException usage(String problem) {
        return FailedException.usage(
                "Invalid arguments for 'moor settings %s'.".formatted(action),
                problem,
                "Example: moor settings set backup-interval=30m");
    }
}
