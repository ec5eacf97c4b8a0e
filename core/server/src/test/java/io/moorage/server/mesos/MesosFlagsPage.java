package io.moorage.server.mesos;

import io.moorage.server.mesos.MesosFlag.Fate;
import java.util.List;

/** The table of the page about Mesos' flags. */
final class MesosFlagsPage {
    private MesosFlagsPage() {}

    static String table() {
        var table = new StringBuilder("| flag | applies to | handling | notes |\n|---|---|---|---|\n");
        var master = MesosFlags.of("master").all();
        var agent = MesosFlags.of("agent").all();
        rows(master.stream().filter(flag -> flag.who().equals("both")).toList(), table);
        rows(master.stream().filter(flag -> flag.who().equals("master")).toList(), table);
        rows(agent.stream().filter(flag -> flag.who().equals("agent")).toList(), table);
        return table.toString();
    }

    private static void rows(List<MesosFlag> flags, StringBuilder table) {
        for (var flag : flags) {
            table.append("| `--%s` | %s | %s | %s |\n"
                    .formatted(String.join("`, `--", flag.names()), flag.who(), fate(flag.fate()), flag.words()));
        }
    }

    private static String fate(Fate fate) {
        return switch (fate) {
            case Fate.Taken taken -> (taken.partly() ? "part of `%s`" : "`%s`").formatted(taken.flag());
            case Fate.Only only -> "only `" + String.join("`, `", only.values()) + "`";
            case Fate.Idle idle -> "ignored with a warning";
            case Fate.Refused refused -> "rejected";
        };
    }
}
