package io.moorage.workload.spec;

import io.moorage.api.ConfigFile;
import io.moorage.api.Signals;
import io.moorage.workload.json.Cursor;
import java.util.Optional;

/** The field {@code onChange} of a file or a secret. */
final class OnChangeField {
    private static final String NAME = "onChange";
    private static final int LENGTH_MAX = 32;

    private OnChangeField() {}

    /** Reads the field. {@code restarts} is whether the framework can restart tasks. */
    static Optional<ConfigFile.OnChange> read(Cursor entry, boolean restarts) {
        return entry.text(NAME, LENGTH_MAX).flatMap(name -> parse(entry, name, restarts));
    }

    private static Optional<ConfigFile.OnChange> parse(Cursor entry, String name, boolean restarts) {
        if (name.equals("restart")) {
            if (!restarts) {
                entry.invalidAt(NAME, "Only a service can be restarted. Use a signal such as SIGHUP.");
            }
            return Optional.of(new ConfigFile.Restart());
        }
        try {
            return Optional.of(
                    name.equals("nothing") ? new ConfigFile.Nothing() : new ConfigFile.Signal(Signals.parse(name)));
        } catch (IllegalArgumentException unknown) {
            entry.invalidAt(NAME, "Must be 'nothing', 'restart' or a signal such as SIGHUP.");
            return Optional.empty();
        }
    }
}
