package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.time.Duration;

/** Requests a service of {@link SoakServices} through one {@code moor port-forward}, which must work for as long as its task runs. */
final class SoakPortForward implements SoakActivity {
    private static final int PORT = 18080;
    private static final String REQUEST = "curl -sS --max-time 10 127.0.0.1:" + PORT;

    private final TestHost team;
    private final Progress served = new Progress();
    private MoorProcess forward;

    SoakPortForward(TestHost team) {
        this.team = team;
    }

    /** The command is killed with its host. */
    @Override
    public void start() throws IOException {
        forward = team.start("forward", "moor port-forward process %d:PORT0".formatted(PORT));
        awaitResponse();
    }

    /** A fault may break a connection. The checks for leaks find the sessions that are left behind. */
    @Override
    public void step() {
        if (isServed()) {
            served.advance();
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(2);
    }

    @Override
    public void verify(SoakFault.Damage damage) throws IOException {
        if (!damage.hosts().isEmpty()) {
            forward.killHard();
            forward.startAgain();
        }
        awaitResponse();
    }

    private void awaitResponse() {
        Outages.AWAIT_LONG.reporting(forward::output).until("the forwarded port responds", () -> {
            assertThat(forward.alive()).as(forward::output).isTrue();
            return isServed();
        });
    }

    private boolean isServed() {
        return team.run(REQUEST).output().equals("served\n");
    }

    @Override
    public String summary() {
        return served.count() + " requests through a forwarded port";
    }
}
