package io.moorage.endpoints;

import static io.moorage.wire.Message.newMessage;

import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.scheduler.MasterFacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Properties;

/**
 * The version fields of the Mesos API. The time is that of the source commit, so that builds stay reproducible.
 *
 * @param commit empty if the build was not made by the launcher from a git checkout
 */
public record BuildInfo(String commit, Instant time) {
    public static final BuildInfo CURRENT = load();

    private static final String USER = "moorage";

    private static BuildInfo load() {
        var properties = new Properties();
        try (var in = BuildInfo.class.getResourceAsStream("/moorage-build.properties")) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new BuildInfo(
                properties.getProperty("commit", ""),
                Instant.ofEpochSecond(Long.parseLong(properties.getProperty("time", "0"))));
    }

    /** Writes the fields into the open object. */
    public void write(ClassicJson out) throws IOException {
        out.text("version", MasterFacts.MESOS_VERSION)
                .text("git_sha", commit)
                .text("build_date", date())
                .time("build_time", time)
                .text("build_user", USER);
    }

    Message message() {
        return newMessage("VersionInfo")
                .set("version", MasterFacts.MESOS_VERSION)
                .set("git_sha", commit)
                .set("build_date", date())
                .set("build_time", StatusMessages.seconds(time))
                .set("build_user", USER)
                .build();
    }

    private String date() {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).format(time.atOffset(ZoneOffset.UTC));
    }
}
