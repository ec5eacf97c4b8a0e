package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import io.moorage.agent.runtime.ShellTraps;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Signals the main process of a Docker container. The engine signals only PID 1, which for a shell command is the shell.
 * A second shell in the container therefore finds the programs, by the same rules as the process runtime.
 *
 * <p>In a shared PID namespace, the shell gets the signal instead of its programs.
 */
final class DockerSignal {
    /** The task can stop the second shell, which must not hold up other tasks' signals for long. */
    private static final Duration SCRIPT_MAX = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(20);
    private static final long TARGET_IS_PID_1 = 3;
    private static final long KILLED = 137;

    /**
     * Takes the signal, and 1 if the command has a trap for it. Uses only builtins; {@code read} drops the NUL bytes
     * between arguments. Docker's init counts as a shell, because its arguments include the shell's.
     */
    private static final String SCRIPT = """
            signal=$1 trapped=$2 targets=
            field() {
              while read -r key value; do [ "$key" = "$2" ] && return; done <"/proc/$1/status"
              value=0
            }
            catches() {
              field "$1" SigCgt:
              [ "$signal" -le 32 ] && [ $(( 0x${value#????????} >> (signal - 1) & 1 )) = 1 ]
            }
            visit() {
              line= children=
              read -r line <"/proc/$1/cmdline"
              case $line in /bin/sh-c* | *-init--/bin/sh-c*)
                if [ "$trapped" = 0 ] || ! catches "$1"; then
                  for pid in [0-9]*; do
                    field "$pid" PPid:
                    [ "$value" = "$1" ] && children="$children $pid"
                  done
                fi
              esac
              [ -n "$children" ] || targets="$targets $1"
              for child in $children; do visit "$child"; done
            }
            cd /proc || exit 1
            visit 1
            [ "$targets" = " 1" ] && exit 3
            status=1
            for pid in $targets; do kill "-$signal" "$pid" && status=0; done
            exit $status
            """;

    private DockerSignal() {}

    static void send(DockerEngine engine, String name, ContainerConfig config, int signal) throws IOException {
        try {
            var container =
                    engine.call(docker -> docker.inspectContainerCmd(name).exec());
            boolean trapped = ShellTraps.mentions(config.task().command().value(), signal);
            long status =
                    ShellTermination.installed(container) ? runScript(engine, name, signal, trapped) : TARGET_IS_PID_1;
            if (status == TARGET_IS_PID_1) {
                // From inside its namespace, PID 1 cannot be sent SIGKILL or SIGSTOP.
                engine.call(docker -> docker.killContainerCmd(name)
                        .withSignal(Integer.toString(signal))
                        .exec());
            } else if (status != 0) {
                throw new IOException("the shell that sends it in the container exited with %d".formatted(status));
            }
        } catch (EngineUnavailableException | DockerException e) {
            throw new IOException("the Docker request failed: " + e.getMessage(), e);
        }
    }

    private static long runScript(DockerEngine engine, String name, int signal, boolean trapped)
            throws IOException, EngineUnavailableException {
        var id = engine.call(docker -> docker.execCreateCmd(name)
                .withCmd(ShellTermination.SHELL, "-c", SCRIPT, "signal", Integer.toString(signal), trapped ? "1" : "0")
                .exec()
                .getId());
        if (!engine.post("/exec/" + id + "/start", "{\"Detach\":true}")) {
            throw new IOException("cannot start a shell in the container");
        }
        long deadline = System.nanoTime() + SCRIPT_MAX.toNanos();
        while (System.nanoTime() - deadline < 0 && !Thread.currentThread().isInterrupted()) {
            // If the signal makes the task exit, the script is killed and the engine may forget it.
            try {
                var state = engine.call(docker -> docker.inspectExecCmd(id).exec());
                var status = state.getExitCodeLong();
                if (!Boolean.TRUE.equals(state.isRunning()) && status != null) {
                    return status == KILLED ? 0 : status;
                }
            } catch (NotFoundException exited) {
                return 0;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new IOException("timed out waiting for the shell that sends it in the container");
    }
}
