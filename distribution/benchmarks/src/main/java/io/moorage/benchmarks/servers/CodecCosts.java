package io.moorage.benchmarks.servers;

import io.moorage.benchmarks.report.Report;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** CPU time that one message of Mesos' API takes to write and to read. */
public final class CodecCosts {
    private static final int MESSAGES = 100_000;
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);
    private static final Map<String, String> EXAMPLES = new TreeMap<>(Map.of("update", """
            {"type":"UPDATE","update":{"status":{"task_id":{"value":"task-4711"},"state":"TASK_RUNNING","source":"SOURCE_EXECUTOR",
             "agent_id":{"value":"c83d3f33-4ce2-48da-ab16-3bb69dab77f7-A0"},"timestamp":1795347526.871606,"uuid":"8tCQvAUqSryjFIWAeuKjtQ=="}}}""", "offers", """
            {"type":"OFFERS","offers":{"offers":[{"id":{"value":"c83d3f33-4ce2-48da-ab16-3bb69dab77f7-1-O1"},
             "framework_id":{"value":"c83d3f33-4ce2-48da-ab16-3bb69dab77f7-F1"},"agent_id":{"value":"c83d3f33-4ce2-48da-ab16-3bb69dab77f7-A0"},
             "hostname":"host-1","resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":16.0},"allocation_info":{"role":"r"}},
             {"name":"mem","type":"SCALAR","scalar":{"value":16384.0},"allocation_info":{"role":"r"}},
             {"name":"ports","type":"RANGES","ranges":{"range":[{"begin":31000,"end":32000}]},"allocation_info":{"role":"r"}}],
             "allocation_info":{"role":"r"}}]}}"""));

    private final Report report;

    public CodecCosts(Report report) {
        this.report = report;
    }

    public void measure() throws WireException {
        for (var example : EXAMPLES.entrySet()) {
            var message = CODEC.decode(
                    Encoding.JSON,
                    example.getValue().getBytes(StandardCharsets.UTF_8),
                    Schema.mesosV1().message("scheduler.Event"));
            for (var encoding : List.of(Encoding.JSON, Encoding.PROTOBUF)) {
                measure(example.getKey(), encoding, message);
            }
        }
    }

    private interface Work {
        int once() throws WireException;
    }

    private void measure(String name, Encoding encoding, Message message) throws WireException {
        var bytes = CODEC.encode(encoding, message);
        tell(name, encoding, "write", () -> CODEC.encode(encoding, message).length);
        tell(
                name,
                encoding,
                "read",
                () -> CODEC.decode(encoding, bytes, message.schema())
                        .schema()
                        .name()
                        .length());
    }

    private void tell(String name, Encoding encoding, String what, Work work) throws WireException {
        micros(work); // not compiled yet
        var encodingName = encoding.name().toLowerCase(Locale.ROOT);
        report.single(
                "%s%s%sMicros".formatted(name, capital(encodingName), capital(what)),
                "CPU to %s one %s event as %s".formatted(what, name, encodingName),
                micros(work),
                "µs");
    }

    private static String capital(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    private static double micros(Work work) throws WireException {
        var threads = ManagementFactory.getThreadMXBean();
        long from = threads.getCurrentThreadCpuTime();
        long sum = 0;
        for (int i = 0; i < MESSAGES; i++) {
            sum += work.once();
        }
        if (sum == 0) {
            throw new IllegalStateException("Nothing was written or read.");
        }
        return (threads.getCurrentThreadCpuTime() - from) / 1e3 / MESSAGES;
    }
}
