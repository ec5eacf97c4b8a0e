package io.moorage.agent.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.compatibility.Format;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The keeper's protocol and log. */
public final class KeeperFormats {
    private KeeperFormats() {}

    public static List<Format<?>> all() {
        return List.of(
                Format.of(
                        "keeper-protocol",
                        Message.class,
                        Format.Encoding.FIXED,
                        message -> MessageCodec.encode(7, message),
                        bytes -> MessageCodec.decode(bytes).message()),
                Format.of(
                        "keeper-log",
                        LogRecord.class,
                        Format.Encoding.FIXED,
                        record -> LogLine.encode(record).getBytes(UTF_8),
                        bytes -> LogLine.open(new String(bytes, UTF_8).strip())
                                .flatMap(LogLine::decode)
                                .orElseThrow()));
    }

    /** The records that a keeper replays from a log file. */
    public static List<String> replay(Path log) throws IOException {
        var records = new ArrayList<String>();
        var replay = KeeperLog.read(log, "another boot", record -> records.add(LogLine.encode(record)));
        assertThat(replay.damagedLines()).isZero();
        return records;
    }
}
