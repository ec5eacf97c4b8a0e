package io.moorage.server.mesos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * What becomes of one of Mesos' flags.
 *
 * @param who takes it: {@code master}, {@code agent} or {@code both}
 * @param names the newest first, without dashes
 * @param isSwitch whether it is said without a value
 * @param words the end of a sentence that says why
 */
public record MesosFlag(String who, List<String> names, boolean isSwitch, Fate fate, String words) {
    /** What happens when it is said. */
    public sealed interface Fate {
        /**
         * It becomes a flag of ours.
         *
         * @param partly whether others say the rest of its value
         */
        record Taken(String flag, MesosValue value, boolean partly) implements Fate {}

        /** It is what happens anyway, with one of these values. */
        record Only(List<String> values) implements Fate {
            public Only {
                values = List.copyOf(values);
            }
        }

        /** It means nothing here. */
        record Idle() implements Fate {}

        /** It asks for what there is not. */
        record Refused() implements Fate {}
    }

    public MesosFlag {
        names = List.copyOf(names);
    }

    /** Reads a row of the table. */
    static MesosFlag parse(String row) {
        var columns = Stream.of(row.split(" \\| ", 4)).map(String::strip).toList();
        if (columns.size() != 4) {
            throw new IllegalArgumentException(
                    "The Mesos flag table has a row with %d columns: %s".formatted(columns.size(), row));
        }
        var names = new ArrayList<String>();
        for (var name : columns.get(1).split(", ", -1)) {
            names.add(name.replace("*", ""));
        }
        return new MesosFlag(columns.get(0), names, columns.get(1).endsWith("*"), fate(columns.get(2)), columns.get(3));
    }

    private static Fate fate(String text) {
        var words = text.split(" ", -1);
        return switch (words[0]) {
            case "as", "with" -> new Fate.Taken(words[1], MesosValue.valueOf(words[2]), words[0].equals("with"));
            case "only" ->
                new Fate.Only(Arrays.asList(text.substring("only ".length()).split(", ", -1)));
            case "idle" -> new Fate.Idle();
            case "refused" -> new Fate.Refused();
            default ->
                throw new IllegalArgumentException("Unknown handling '%s' in the Mesos flag table.".formatted(text));
        };
    }

    String name() {
        return names.getFirst();
    }

    boolean of(String verb) {
        return who.equals("both") || who.equals(verb);
    }
}
