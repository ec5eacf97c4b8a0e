package io.moorage.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A release, whose fixtures are in {@code releases}. */
enum Release {
    FIRST("1aebc5c1"),
    SECOND("cb78c4f0"),
    THIRD("312c880b"),
    FOURTH("cbdcb0bd"),
    FIFTH("1cbb18b1");

    /** The fixture with the capabilities of the release's masters and agents, one per line. */
    static final String CAPABILITIES = "capabilities";

    private final String id;

    Release(String id) {
        this.id = id;
    }

    static Release last() {
        return values()[values().length - 1];
    }

    /** The releases that have drivers, secrets, volumes and the other features of {@link FeatureWorkloads}. */
    static Stream<Release> sinceSecond() {
        return Stream.of(values()).skip(1);
    }

    /** The releases that have a {@link StoredHistory}. */
    static Stream<Release> sinceFourth() {
        return Stream.of(values()).skip(3);
    }

    /** The releases that have {@link StoredVolumes}. */
    static Stream<Release> sinceFifth() {
        return Stream.of(values()).skip(4);
    }

    Path fixture(String name) {
        return Path.of("releases", id, name);
    }

    List<String> capabilities() throws IOException {
        return this == FIRST ? List.of() : Files.readAllLines(fixture(CAPABILITIES));
    }
}
