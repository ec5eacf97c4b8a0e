package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Constant requests to one HTTPS port, by {@code year/load.py}. */
record YearLoad(String name, MoorProcess process) {
    /** The columns of the script's output. */
    static final int CERTIFICATE = 1;

    static final int TOKEN = 2;
    static final int BODY = 3;

    static YearLoad start(TestHost client, String name, String arguments) throws IOException {
        Files.deleteIfExists(client.home().resolve(name + ".log"));
        // With libfaketime 0.9.10, Python's sleep fails unless the monotonic clock is faked too.
        return new YearLoad(
                name,
                client.with("FAKETIME_DONT_FAKE_MONOTONIC", "0").start(name, "python3 $FILES/load.py " + arguments));
    }

    /** Requests the team's route at every ingress. */
    static List<YearLoad> atIngresses(YearSite site) throws IOException {
        var loads = new ArrayList<YearLoad>();
        for (var ingress : site.ingresses) {
            loads.add(start(
                    site.laptop,
                    ingress.name(),
                    "%s 443 shop.test %s /"
                            .formatted(ingress.address(), site.pebble().roots())));
        }
        return loads;
    }

    /** Returns the different values of a column, and fails if any request has failed. */
    List<String> seen(int column) {
        return responses().stream()
                .map(line -> line.split(" ", -1)[column])
                .distinct()
                .toList();
    }

    private List<String> responses() {
        var output = process.output();
        var lines = output.substring(0, output.lastIndexOf('\n') + 1).lines().toList();
        assertThat(lines.stream().filter(line -> !line.startsWith("200 ")))
                .as("failed requests to %s, of %d", name, lines.size())
                .isEmpty();
        return lines;
    }

    /** Stops the requests, and fails if any has failed. */
    void finish() {
        assertThat(process.alive()).as(process::output).isTrue();
        process.killHard();
        assertThat(responses()).isNotEmpty();
        System.out.printf(
                "%s: %d requests with %d certificates, none failed%n",
                name, responses().size(), seen(CERTIFICATE).size());
    }
}
