package io.moorage.server.mesos;

import io.moorage.server.mesos.MesosFlag.Fate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/** The tables of the page about Mesos' flags. Flags whose other cells are equal share a row. */
final class MesosFlagsPage {
    static final String FIRST_HEADING = "## Mapped to Moorage's flags";

    private MesosFlagsPage() {}

    static String table() {
        return String.join(
                "\n",
                section(FIRST_HEADING, "| Flag | On | Becomes | Notes |", Fate.Taken.class),
                section("## Accepted with certain values", "| Flag | On | Values | Reason |", Fate.Only.class),
                section("## Ignored, with a warning that gives the reason", "| Flags | On |", Fate.Idle.class),
                section("## Rejected at the start", "| Flags | On | Reason |", Fate.Refused.class));
    }

    private static String section(String heading, String header, Class<? extends Fate> fate) {
        var rows = new LinkedHashMap<String, List<String>>();
        Stream.of("both", "master", "agent")
                .flatMap(who -> MesosFlags.of(who.equals("agent") ? "agent" : "master").all().stream()
                        .filter(flag -> flag.who().equals(who) && fate.isInstance(flag.fate())))
                .forEach(flag -> rows.computeIfAbsent(cells(flag), absent -> new ArrayList<>())
                        .addAll(flag.names()));
        var text = new StringBuilder("%s\n\n%s\n%s\n".formatted(heading, header, header.replaceAll("[^|]+", "---")));
        rows.forEach((cells, names) -> text.append("| `--%s` | %s |\n".formatted(String.join("`, `--", names), cells)));
        return text.toString();
    }

    private static String cells(MesosFlag flag) {
        var cells = switch (flag.fate()) {
            case Fate.Taken taken ->
                List.of(flag.who(), (taken.partly() ? "part of `%s`" : "`%s`").formatted(taken.flag()), flag.words());
            case Fate.Only only -> List.of(flag.who(), "`" + String.join("`, `", only.values()) + "`", flag.words());
            case Fate.Idle idle -> List.of(flag.who());
            case Fate.Refused refused -> List.of(flag.who(), flag.words());
        };
        return String.join(" | ", cells);
    }
}
