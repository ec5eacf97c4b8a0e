package io.moorage.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Mesos' framing of streams: the length of a record in decimal digits, a line feed, that many bytes, and the next. Borders of
 * HTTP's chunks mean nothing to it. One instance reads one stream, on one thread; {@link #frame} writes.
 */
public final class RecordIo {
    private static final int DIGITS_MAX = 10;

    private final int recordBytesMax;
    private final ByteArrayOutputStream record = new ByteArrayOutputStream();
    private long length;
    private int digits;
    private boolean inRecord;

    public RecordIo(int recordBytesMax) {
        this.recordBytesMax = recordBytesMax;
    }

    public static byte[] frame(byte[] record) {
        var prefix = (record.length + "\n").getBytes(StandardCharsets.US_ASCII);
        var framed = new byte[prefix.length + record.length];
        System.arraycopy(prefix, 0, framed, 0, prefix.length);
        System.arraycopy(record, 0, framed, prefix.length, record.length);
        return framed;
    }

    /**
     * The records that these bytes complete; what is left waits for more.
     *
     * @throws WireException if it is no framing, or a record is empty or longer than allowed; then the stream is of no use
     */
    public List<byte[]> read(byte[] bytes) throws WireException {
        var records = new ArrayList<byte[]>();
        int at = 0;
        while (at < bytes.length) {
            if (!inRecord) {
                header(bytes[at++]);
                continue;
            }
            int count = (int) Math.min(length - record.size(), bytes.length - at);
            record.write(bytes, at, count);
            at += count;
            if (record.size() == length) {
                records.add(record.toByteArray());
                begin();
            }
        }
        return records;
    }

    private void begin() {
        record.reset();
        length = 0;
        digits = 0;
        inRecord = false;
    }

    private void header(byte next) throws WireException {
        if (next == '\n' && length > 0) {
            inRecord = true;
            return;
        }
        if (next < '0' || next > '9' || ++digits > DIGITS_MAX) {
            throw new WireException(
                    "A record must start with its length as a positive decimal number, followed by a line feed.");
        }
        length = length * 10 + next - '0';
        if (length > recordBytesMax) {
            throw new WireException("A record must be at most %d bytes.".formatted(recordBytesMax));
        }
    }

    /** Whether the stream may end here: no record has begun. */
    public boolean complete() {
        return !inRecord && digits == 0;
    }
}
