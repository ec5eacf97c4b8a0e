package io.moorage.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Finds ports for servers that must know theirs before they start. Where possible, listen on port 0 instead. */
public final class Ports {
    private Ports() {}

    /** Stays below the ephemeral range, where any connection or listener of a parallel test could take the port. */
    public static int free() {
        for (int attempt = 1; ; attempt++) {
            try (var socket = new ServerSocket(ThreadLocalRandom.current().nextInt(15_000, 30_000))) {
                return socket.getLocalPort();
            } catch (IOException e) {
                if (attempt == 100) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }
}
