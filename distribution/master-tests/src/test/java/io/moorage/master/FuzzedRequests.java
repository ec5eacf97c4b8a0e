package io.moorage.master;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Makes requests that no client should send out of those that clients of a real Mesos sent, and of our own. The same seed gives the same request. */
final class FuzzedRequests {
    private static final Path TRACES = Path.of("../../core/wire/src/test/resources/mesos-traces");
    private static final Path OPERATORS = Path.of("../../distribution/end-to-end/src/test/resources/mesos-traces");

    private static final List<String> OWN = List.of(
            "GET /moorage/v1/state",
            "GET /moorage/v1/ready",
            "GET /moorage/v1/events",
            "GET /moorage/v1/plugins",
            "GET /moorage/v1/agents",
            "GET /moorage/v1/agents/none",
            "GET /moorage/v1/quota",
            "GET /moorage/v1/access",
            "GET /moorage/v1/access/rights?role=a/b&framework=f&task=t",
            "GET /moorage/v1/explain/frameworks/none",
            "GET /moorage/v1/explain/roles/a/b",
            "GET /moorage/v1/explain/workloads/service/a/b",
            "GET /moorage/v1/tasks/f/t/file?path=stdout&offset=0&length=10",
            "GET /moorage/v1/tasks/f/t/files?path=",
            "GET /metrics",
            "GET /",
            "DELETE /moorage/v1/frameworks/none",
            "POST /moorage/v1/agents/none/drain {\"maxGracePeriodSeconds\":1,\"markGone\":false}",
            "POST /moorage/v1/agents/none/reserve {\"role\":\"r\",\"resources\":\"cpus:1\"}",
            "POST /moorage/v1/agents/none/volumes/create {\"id\":\"v\",\"role\":\"r\",\"megabytes\":10}",
            "PUT /moorage/v1/quota/some/role {\"guarantee\":{\"cpus\":1},\"limit\":{\"cpus\":2}}",
            "PUT /moorage/v1/weights/some/role {\"weight\":2}",
            "PUT /moorage/v1/priorities/some/role {\"priority\":2}",
            "PUT /moorage/v1/maintenance {\"windows\":[]}");

    private static final List<String> NASTY = List.of(
            "-0",
            "-0.0",
            "NaN",
            "Infinity",
            "1e308",
            "1e400",
            "-1",
            "9223372036854775808",
            "0.00000000000000000001",
            "null",
            "true",
            "[]",
            "{}",
            "[[]]",
            "\"\"",
            "\"\\ud800\"",
            "\"\\u0000\"",
            "\"../../etc\"",
            "\"*\"",
            "\"%s%n\"",
            "{\"value\":null}");

    private static final List<String> HEADERS = List.of(
            "Content-Type: application/x-protobuf",
            "Content-Type: application/json; charset=utf-8",
            "Content-Type: ,;/",
            "Accept: application/x-protobuf",
            "Accept: */*;q=NaN",
            "Accept:",
            "Accept-Encoding: gzip, br;q=x",
            "If-None-Match: \"",
            "Mesos-Stream-Id: \u00ff",
            "Last-Event-ID: 99999999999999999999-1",
            "X-Moor-After: -1-1",
            "Host: evil.example",
            "Origin: null",
            "Upgrade: websocket",
            "Connection: upgrade",
            "Expect: 100-continue",
            "Transfer-Encoding: gzip, chunked",
            "Content-Length: 5",
            "Content-Length: -1");

    private final List<byte[]> recorded;

    FuzzedRequests() {
        recorded = Stream.concat(
                        Stream.of(TRACES, OPERATORS).flatMap(FuzzedRequests::requests),
                        OWN.stream().map(FuzzedRequests::own))
                .toList();
    }

    private static Stream<byte[]> requests(Path folder) {
        try (var files = Files.walk(folder)) {
            return files
                    .filter(file -> file.toString().endsWith(".request.txt"))
                    .sorted()
                    .map(FuzzedRequests::read)
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] own(String line) {
        var words = line.split(" ", 3);
        return "%s %s HTTP/1.1\r\nContent-Type: application/json\r\n\r\n%s"
                .formatted(words[0], words[1], words.length > 2 ? words[2] : "")
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The whole of it, as it goes over the wire.
     *
     * @param framework which speaks in the place of the recorded ones
     * @param agentId of the agent in the place of theirs
     */
    byte[] request(long seed, MesosFramework framework, String frameworkId, String agentId) {
        var random = new SplittableRandom(seed);
        var text = new String(recorded.get(random.nextInt(recorded.size())), StandardCharsets.ISO_8859_1)
                .replaceAll("[0-9a-f-]{36}-[0-9]{4}", frameworkId)
                .replaceAll("[0-9a-f-]{36}-S[0-9]+", agentId)
                .replaceAll("Mesos-Stream-Id: .*", "Mesos-Stream-Id: " + framework.streamId());
        var original = text.getBytes(StandardCharsets.ISO_8859_1);
        int end = text.indexOf("\r\n\r\n");
        var lines = text.substring(0, end).split("\r\n");
        var body = body(Arrays.copyOfRange(original, end + 4, original.length), random);
        boolean chunked = random.nextInt(8) == 0;
        var head = new StringBuilder(start(lines[0], random)).append("\r\nHost: 127.0.0.1\r\nConnection: close\r\n");
        Arrays.stream(lines)
                .skip(1)
                .filter(line -> !framing(line))
                .forEach(line -> head.append(line).append("\r\n"));
        if (random.nextInt(4) == 0) {
            head.append(HEADERS.get(random.nextInt(HEADERS.size()))).append("\r\n");
        }
        if (random.nextInt(40) == 0) {
            head.append("X-Long: ").append("x".repeat(random.nextInt(40_000))).append("\r\n");
        }
        head.append(
                chunked ? "Transfer-Encoding: chunked\r\n\r\n" : "Content-Length: %d\r\n\r\n".formatted(body.length));
        var whole = new ByteArrayOutputStream();
        whole.writeBytes(head.toString().getBytes(StandardCharsets.ISO_8859_1));
        whole.writeBytes(chunked ? chunked(body, random) : body);
        return whole.toByteArray();
    }

    private static boolean framing(String header) {
        var name = header.toLowerCase(Locale.ROOT);
        return name.startsWith("host:") || name.startsWith("content-length:") || name.startsWith("connection:");
    }

    private static String start(String line, SplittableRandom random) {
        var words = line.split(" ", 3);
        return switch (random.nextInt(12)) {
            case 0 -> "%s %s%%zz HTTP/1.1".formatted(words[0], words[1]);
            case 1 ->
                "%s %s%slimit=%s&offset=%s&jsonp=%s HTTP/1.1"
                        .formatted(
                                words[0],
                                words[1],
                                words[1].contains("?") ? "&" : "?",
                                random.nextLong(),
                                random.nextInt(),
                                random.nextBoolean() ? "a" : "a%00(");
            case 2 -> "%s %s/%s HTTP/1.1".formatted(words[0], words[1], "..%2f".repeat(random.nextInt(20)));
            case 3 -> "%s %s HTTP/1.1".formatted(random.nextBoolean() ? "PATCH" : "GET", words[1]);
            default -> line;
        };
    }

    private static byte[] body(byte[] recorded, SplittableRandom random) {
        return switch (random.nextInt(6)) {
            case 0 -> recorded;
            case 1, 2 -> withValue(recorded, random);
            case 3 -> deep(recorded, random);
            default -> spoiled(recorded, random);
        };
    }

    /** Another value in the place of one. */
    private static byte[] withValue(byte[] json, SplittableRandom random) {
        var text = new String(json, StandardCharsets.UTF_8);
        var places = java.util.regex.Pattern.compile(":(\"[^\"]*\"|[-0-9.]+|true|false|\\{\\}|\\[\\])")
                .matcher(text)
                .results()
                .toList();
        if (places.isEmpty()) {
            return json;
        }
        var place = places.get(random.nextInt(places.size()));
        return (text.substring(0, place.start(1))
                        + NASTY.get(random.nextInt(NASTY.size()))
                        + text.substring(place.end(1)))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] deep(byte[] json, SplittableRandom random) {
        int depth = 1 << random.nextInt(17);
        var text = new String(json, StandardCharsets.UTF_8);
        int at = Math.max(0, text.indexOf(':') + 1);
        return (text.substring(0, at) + (random.nextBoolean() ? "[" : "{\"a\":").repeat(depth))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] spoiled(byte[] original, SplittableRandom random) {
        var bytes = original.clone();
        for (int i = random.nextInt(4); i >= 0 && bytes.length > 0; i--) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(4)) {
                case 0 -> bytes[at] = (byte) random.nextInt(256);
                case 1 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 2 -> bytes = Arrays.copyOf(bytes, at);
                default -> bytes[at] = (byte) "0123456789{}[]\",:-.eE".charAt(random.nextInt(21));
            }
        }
        return bytes;
    }

    /** In one chunk, with a trailer, and now and then with a length that is none. */
    private static byte[] chunked(byte[] body, SplittableRandom random) {
        var framed = new ByteArrayOutputStream();
        var length = random.nextInt(4) == 0
                ? List.of("zz", "-5", "ffffffffffff", "").get(random.nextInt(4))
                : "%x".formatted(body.length);
        if (body.length > 0) {
            framed.writeBytes((length + ";ext=\"\r\n").replace("\"", "1").getBytes(StandardCharsets.ISO_8859_1));
            framed.writeBytes(body);
            framed.writeBytes("\r\n".getBytes(StandardCharsets.ISO_8859_1));
        }
        framed.writeBytes((random.nextBoolean() ? "0\r\nX-Trailer: a\r\nContent-Length: 3\r\n\r\n" : "0\r\n\r\n")
                .getBytes(StandardCharsets.ISO_8859_1));
        return framed.toByteArray();
    }
}
