package io.moorage.launcher.manual;

import io.moorage.server.mesos.MesosFlag;
import io.moorage.server.mesos.MesosFlag.Fate;
import io.moorage.server.mesos.MesosFlags;
import java.util.List;

/** The page of Mesos' flags. */
final class MesosFlagsPage {
    private MesosFlagsPage() {}

    static Page generate() {
        var page = new Page("Mesos flags", "mesos/flags.txt in core/server");
        page.add("""
                This is what `moor master` and `moor agent` do with the flags of `mesos-master` and `mesos-agent`.
                [Compatibility](../compatibility.md#mesos-flags) explains how to pass them.
                """);
        addSection(page, "Mapped to Moorage's flags", Fate.Taken.class, "Flag", "On", "Becomes", "Notes");
        addSection(page, "Accepted with certain values", Fate.Only.class, "Flag", "On", "Values", "Reason");
        addSection(page, "Ignored with a warning", Fate.Idle.class, "Flag", "On", "Reason");
        addSection(page, "Rejected at the start", Fate.Refused.class, "Flag", "On", "Reason");
        return page;
    }

    private static void addSection(Page page, String heading, Class<? extends Fate> fate, String... header) {
        page.add("## " + heading);
        page.table(
                List.of(header),
                MesosFlags.rows().stream()
                        .filter(flag -> fate.isInstance(flag.fate()))
                        .map(MesosFlagsPage::cells)
                        .toList());
    }

    private static List<String> cells(MesosFlag flag) {
        var names = "`--" + String.join("`, `--", flag.names()) + "`";
        return switch (flag.fate()) {
            case Fate.Taken taken ->
                List.of(names, flag.who(), (taken.partly() ? "part of `" : "`") + taken.flag() + "`", flag.words());
            case Fate.Only only ->
                List.of(names, flag.who(), "`" + String.join("`, `", only.values()) + "`", flag.words());
            case Fate.Idle idle -> List.of(names, flag.who(), flag.words());
            case Fate.Refused refused -> List.of(names, flag.who(), flag.words());
        };
    }
}
