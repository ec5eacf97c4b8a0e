package io.moorage.workload.kind;

import io.moorage.api.Experimental;
import io.moorage.workload.offer.Sizes;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the amounts in a report's columns and details as the CLI formats its own. */
@Experimental(since = "0.6")
public final class ReportText {
    private static final long MINUTES_AS_SECONDS_MAX = 120;
    private static final long HOURS_AS_MINUTES_MAX = 120;
    private static final long DAYS_AS_HOURS_MAX = 48;
    private static final double MIB_PER_GIB = 1024;

    private ReportText() {}

    /** Returns a text such as "3.2 s", "5 min" or "4 d". */
    public static String duration(Duration duration) {
        double seconds = duration.toMillis() / 1000.0;
        if (seconds < 10) {
            return String.format(Locale.ROOT, "%.1f s", seconds);
        }
        if (seconds < MINUTES_AS_SECONDS_MAX) {
            return Math.round(seconds) + " s";
        }
        if (duration.toMinutes() < HOURS_AS_MINUTES_MAX) {
            return duration.toMinutes() + " min";
        }
        return duration.toHours() < DAYS_AS_HOURS_MAX ? duration.toHours() + " h" : duration.toDays() + " d";
    }

    /** Returns a number without trailing zeros. */
    public static String number(double value) {
        String text = String.format(Locale.ROOT, "%.3f", value);
        return text.contains(".") ? text.replaceAll("0+$", "").replaceAll("\\.$", "") : text;
    }

    /** Returns a text such as "512 MiB" or "2.5 GiB". */
    public static String mebibytes(double mib) {
        return mib >= MIB_PER_GIB * 2
                ? number(Math.round(mib / MIB_PER_GIB * 10) / 10.0) + " GiB"
                : number(mib) + " MiB";
    }

    /** Returns a text such as "1 instance" or "2 instances". */
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Returns a text such as "1 cpus, 128 MiB, 2 gpus". */
    public static String resources(Sizes sizes) {
        return "%s cpus, %s".formatted(number(sizes.cpus()), mebibytes(sizes.mem()))
                + sizes.others().entrySet().stream()
                        .filter(entry -> entry.getValue().units() > 0)
                        .sorted(Comparator.comparing(entry -> !entry.getKey().equals("gpus")))
                        .map(entry -> ", " + number(entry.getValue().units()) + " " + entry.getKey())
                        .collect(Collectors.joining());
    }
}
