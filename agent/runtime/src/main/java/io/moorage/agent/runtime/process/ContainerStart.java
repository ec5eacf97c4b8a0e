package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.Answer;
import io.moorage.agent.keeper.KeeperTask;
import io.moorage.agent.keeper.KeeperUnavailableException;
import io.moorage.agent.keeper.RefusalCode;
import io.moorage.agent.keeper.StartRequest;
import io.moorage.agent.runtime.StartGate;
import io.moorage.api.ContainerId;
import io.moorage.api.TaskInfo;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts one container: sandbox, isolation, keeper. Blocks; used by several threads. */
final class ContainerStart {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerStart.class);

    /** A keeper that was killed is back after one try; one that cannot be started stays so. */
    private static final int TRIES_MAX = 3;

    private static final Duration UNDER_WAY_PAUSE = Duration.ofMillis(500);

    /** What became of it. */
    sealed interface Outcome {
        /** It runs, or ran and has ended by now. */
        record Started(KeeperTask task) implements Outcome {}

        /** It was killed before it ran. */
        record Cancelled() implements Outcome {}

        /** It never ran. */
        record Failed(String sentence) implements Outcome {}
    }

    private final KeeperLink link;
    private final StartRequests requests;

    ContainerStart(KeeperLink link, StartRequests requests) {
        this.link = link;
        this.requests = requests;
    }

    Outcome start(ContainerConfig container, StartGate gate) {
        StartRequest request;
        try {
            request = requests.prepare(container);
        } catch (StartRequests.RejectedException e) {
            return new Outcome.Failed(String.valueOf(e.getMessage()));
        } catch (IOException | IllegalArgumentException e) {
            return failed(container.containerId(), String.valueOf(e.getMessage()));
        }
        if (!gate.pass()) {
            return new Outcome.Cancelled();
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return ask(request);
            } catch (KeeperUnavailableException e) {
                LOG.warn(
                        "Failed to start container '{}' (attempt {}): {}",
                        container.containerId().value(),
                        attempt,
                        e.getMessage());
                if (attempt == TRIES_MAX || Thread.currentThread().isInterrupted()) {
                    return failed(
                            container.containerId(), "the keeper cannot be reached (%s)".formatted(e.getMessage()));
                }
            }
        }
    }

    /** A repeated START is answered with the task as it stands, so a lost answer does no harm. */
    private Outcome ask(StartRequest request) throws KeeperUnavailableException {
        var client = link.client();
        try {
            var answer = client.start(request);
            while (underWay(answer) && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(UNDER_WAY_PAUSE.toNanos());
                answer = client.start(request);
            }
            return switch (answer) {
                case Answer.Done<KeeperTask> done -> new Outcome.Started(done.value());
                case Answer.Refused<KeeperTask> refused ->
                    new Outcome.Failed(refused.refusal().sentence());
            };
        } catch (KeeperUnavailableException e) {
            link.drop(client);
            throw e;
        }
    }

    /** It may have been spawned by a keeper that died: to give it up now could let it run when another runs in its place. */
    private static boolean underWay(Answer<KeeperTask> answer) {
        return answer instanceof Answer.Refused<KeeperTask> refused
                && refused.refusal().code() == RefusalCode.SPAWN_UNDER_WAY;
    }

    /** The first argument of a program is its own name, which a process gets from its path here. */
    static List<String> argv(TaskInfo task) {
        var command = task.command();
        if (ImageBuild.isBuild(task)) { // The agent has replaced the arguments with its builder's command.
            return command.arguments().stream().skip(1).toList();
        }
        if (command.value().isEmpty()) {
            throw new IllegalArgumentException("the task has neither a command nor an image");
        }
        if (command.shell()) {
            return List.of("/bin/sh", "-c", command.value());
        }
        var argv = new ArrayList<>(List.of(command.value()));
        command.arguments().stream().skip(1).forEach(argv::add);
        return argv;
    }

    private static Outcome.Failed failed(ContainerId containerId, String why) {
        return new Outcome.Failed("Cannot start container '%s': %s.".formatted(containerId.value(), why));
    }
}
