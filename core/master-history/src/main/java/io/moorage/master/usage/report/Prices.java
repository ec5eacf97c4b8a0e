package io.moorage.master.usage.report;

import io.moorage.master.usage.Quantities;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The price of a CPU-hour, a GiB-hour of memory or disk, and a GPU-hour. The currency is only a label. */
public record Prices(Quantities perHour, String currency) {
    private static final Pattern ITEM = Pattern.compile(
            "(cpus|mem|disk|gpus)=(\\d{1,9}(\\.\\d{1,12})?|\\.\\d{1,12})|currency=[\\p{L}\\p{Sc}]{1,12}");

    /** Parses text such as {@code cpus=0.04,mem=0.005,currency=USD}, or throws IllegalArgumentException. */
    public static Prices parse(String text) {
        var values = new HashMap<String, String>();
        for (var item : text.split(",", -1)) {
            var pair = item.strip().split("=", -1);
            if (!ITEM.matcher(item.strip()).matches() || values.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException(
                        ("Invalid price '%.100s'. Give each of cpus, mem, disk, gpus and currency at most once, "
                                        + "as in cpus=0.04,mem=0.005,currency=USD.")
                                .formatted(item));
            }
        }
        return new Prices(
                new Quantities(
                        price(values, "cpus"), price(values, "mem"), price(values, "disk"), price(values, "gpus")),
                values.getOrDefault("currency", ""));
    }

    double cost(Quantities resourceSeconds) {
        var hours = resourceSeconds.toHours();
        return hours.cpus() * perHour.cpus()
                + hours.mem() * perHour.mem()
                + hours.disk() * perHour.disk()
                + hours.gpus() * perHour.gpus();
    }

    private static double price(Map<String, String> values, String name) {
        return Double.parseDouble(values.getOrDefault(name, "0"));
    }
}
