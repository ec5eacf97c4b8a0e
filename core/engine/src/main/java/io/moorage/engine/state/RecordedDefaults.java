package io.moorage.engine.state;

import io.moorage.link.previous.PreviousDefaults;

/** Reads which release's defaults a registry was written with. Only servers of 0.5 and the migration of gangs use that. */
public final class RecordedDefaults {
    private static final String LABEL_OF_04 = "moorage.defaults";

    private RecordedDefaults() {}

    /**
     * Returns a value such as {@code 0.5}.
     *
     * @param before04 whether the data directory lacks the files of release 0.4, which may leave no trace in the registry
     */
    public static String of(Decided decided, boolean before04) {
        return PreviousDefaults.LABELLED.stream()
                .flatMap(plugin -> decided.plugin(plugin).frameworkId().flatMap(decided::framework).stream())
                .findFirst()
                .map(framework -> framework.info().profile().labels())
                .map(labels -> labels.getOrDefault(
                        PreviousDefaults.LABEL,
                        before04 && !labels.containsKey(LABEL_OF_04) ? "0.3" : PreviousDefaults.CURRENT))
                .orElse(PreviousDefaults.CURRENT);
    }
}
