package io.moorage.benchmarks.volumes;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The benchmark's service. It keeps pages in files of 1 GiB, as PostgreSQL does, and takes requests from {@link PageClient}. */
public final class PageService {
    static final int PING = 0;
    static final int WRITE = 1;
    static final int VERIFY = 2;
    private static final int FILE_PAGES = (1 << 30) / PageLayout.PAGE_BYTES;

    private final List<FileChannel> files = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(PageLayout.PAGE_BYTES);
    private final PageLayout layout;

    PageService(Path directory, PageLayout layout) throws IOException {
        this.layout = layout;
        for (long page = 0; page < layout.pages(); page += FILE_PAGES) {
            files.add(FileChannel.open(
                    directory.resolve("table." + files.size()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE));
        }
    }

    /** Takes the client's port and the components of the layout. */
    public static void main(String[] arguments) throws IOException {
        var directory = Path.of("data").toRealPath();
        var service = new PageService(
                directory, new PageLayout(Long.parseLong(arguments[1]), Integer.parseInt(arguments[2])));
        Runtime.getRuntime().addShutdownHook(new Thread(service::exitBetweenRounds));
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]))) {
            var in = new DataInputStream(socket.getInputStream());
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeUTF(directory.toString());
            for (int request = in.read(); request >= 0; request = in.read()) {
                long round = in.readLong();
                if (request == WRITE) {
                    service.write(round);
                }
                out.writeUTF(request == VERIFY ? service.findDamage(round) : "");
            }
        }
    }

    private synchronized void exitBetweenRounds() {
        Runtime.getRuntime().halt(0);
    }

    synchronized void write(long round) throws IOException {
        for (long page = 0; page < layout.pages(); page += round == 0 ? 1 : PageLayout.STRIDE) {
            layout.fill(buffer, page, round);
            while (buffer.hasRemaining()) {
                fileOf(page).write(buffer, offsetOf(page) + buffer.position());
            }
        }
    }

    /** Returns an empty string if the data is that of a single moment after the given round. */
    String findDamage(long roundMin) throws IOException {
        var found = ByteBuffer.allocateDirect(PageLayout.PAGE_BYTES);
        long previous = Long.MAX_VALUE;
        long oldest = roundMin;
        for (long page = 0; page < layout.pages(); page++) {
            fileOf(page).read(found.clear(), offsetOf(page));
            long round = 0;
            if (page % PageLayout.STRIDE == 0) {
                round = found.getLong(0);
                if (round < oldest || round > previous) {
                    return "Page %d is from round %d instead of %d.".formatted(page, round, oldest);
                }
                previous = round;
                oldest = Math.max(oldest, round - 1);
            }
            if (!found.flip().equals(layout.fill(buffer, page, round))) {
                return "Page %d is damaged.".formatted(page);
            }
        }
        return "";
    }

    private FileChannel fileOf(long page) {
        return files.get((int) (page / FILE_PAGES));
    }

    private static long offsetOf(long page) {
        return page % FILE_PAGES * PageLayout.PAGE_BYTES;
    }
}
