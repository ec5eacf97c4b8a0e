package io.moorage.agent.runtime.health;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The part of an HTTP/1 response before its body, as far as a probe needs it.
 *
 * @param rest the bytes that were received after the headers, as ISO 8859-1
 */
record ResponseHead(int status, List<String> lines, String rest) {
    static final int BYTES_MAX = 16 * 1024;
    private static final String END = "\r\n\r\n";
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] (\\d{3})( .*)?");

    /** Returns the final response, or the last informational one if the connection closes or times out after it. */
    static ResponseHead read(Socket socket, Deadline deadline) throws IOException {
        var buffer = new byte[BYTES_MAX];
        int filled = 0;
        Optional<ResponseHead> head = Optional.empty();
        while (filled < BYTES_MAX) {
            try {
                filled += readMore(socket, deadline, buffer, filled);
            } catch (IOException e) {
                return head.orElseThrow(() -> e);
            }
            head = latestHead(new String(buffer, 0, filled, StandardCharsets.ISO_8859_1));
            if (head.isPresent() && head.get().isFinal()) {
                return head.get();
            }
        }
        throw new IOException("the response headers exceed %d bytes".formatted(BYTES_MAX));
    }

    private static int readMore(Socket socket, Deadline deadline, byte[] buffer, int filled) throws IOException {
        deadline.bound(socket);
        int read = socket.getInputStream().read(buffer, filled, buffer.length - filled);
        if (read < 0) {
            throw new IOException("the connection closed before the response headers were complete");
        }
        return read;
    }

    private static Optional<ResponseHead> latestHead(String text) throws IOException {
        Optional<ResponseHead> head = Optional.empty();
        int begin = 0;
        for (int end = text.indexOf(END); end >= 0; end = text.indexOf(END, begin)) {
            head = Optional.of(parse(text.substring(begin, end), text.substring(end + END.length())));
            if (head.get().isFinal()) {
                break;
            }
            begin = end + END.length();
        }
        return head;
    }

    boolean isFinal() {
        return status >= 200;
    }

    static ResponseHead parse(String text, String rest) throws IOException {
        var lines = text.split("\r\n", -1);
        var status = STATUS_LINE.matcher(lines[0]);
        if (!status.matches()) {
            throw new IOException("the response is not HTTP/1");
        }
        return new ResponseHead(Integer.parseInt(status.group(1)), List.of(lines), rest);
    }

    /** Returns the last value of a header with a lower-case name, or an empty string. */
    String header(String name) {
        return lines.stream()
                .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).trim())
                .reduce("", (earlier, later) -> later);
    }

    /** Where a redirect leads, seen from the page that was asked for. */
    Optional<URI> redirectsTo(URI from) {
        var location = header("location");
        boolean redirect = status == 301 || status == 302 || status == 303 || status == 307 || status == 308;
        return redirect && !location.isEmpty() ? Optional.of(from.resolve(location)) : Optional.empty();
    }
}
