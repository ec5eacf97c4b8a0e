package io.moorage.agent.daemon.session;

import io.moorage.api.ExitStatus;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.link.ExecFrame;
import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP connection in the role of a session's command. It exits when the task closes its side. */
record PortConnection(Socket socket) implements ExecProcess {
    private static final Logger LOG = LoggerFactory.getLogger(PortConnection.class);

    @Override
    public long pid() {
        return 0;
    }

    @Override
    public ExitStatus await(Consumer<byte[]> stdout, Consumer<byte[]> stderr) {
        var buffer = new byte[ExecFrame.PAYLOAD_BYTES_MAX];
        try (socket) {
            var in = socket.getInputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                stdout.accept(Arrays.copyOf(buffer, count));
            }
            return new ExitStatus.Exited(0);
        } catch (IOException reset) {
            return new ExitStatus.Exited(1);
        }
    }

    @Override
    public void write(byte[] bytes) {
        attempt(() -> socket.getOutputStream().write(bytes));
    }

    @Override
    public void closeInput() {
        attempt(socket::shutdownOutput);
    }

    @Override
    public void resize(TerminalSize size) {}

    @Override
    public void signal(int signal) {
        attempt(socket::close);
    }

    private interface Action {
        void run() throws IOException;
    }

    /** A broken connection also ends {@link #await}, which reports it. */
    private static void attempt(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            LOG.debug("A forwarded connection is broken: {}", e.toString());
        }
    }
}
