package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CheckStatus;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskMailbox;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The plugin on a simulated master with two agents, and a small template. */
final class EngineHost {
    static final String PATH = "/moorage/v1/workloads/engine";
    static final String TEMPLATE = """
            {'name': 'toy', 'cpus': 0.5, 'command': 'serve', 'ports': {'rpc': 1}, 'java': [17],
             'requires': [{'check': 'test -x toy', 'message': 'Toy is missing.'}],
             'files': {'peers': 'head={{HEAD_IP}}:{{HEAD_PORT_RPC}}'},
             'components': {'head': {},
               'worker': {'count': 2, 'scalable': true, 'after': ['head'], 'demandFrom': 'head', 'stop': 'leave'}},
             'endpoints': {'rpc': '{{HEAD_IP}}:{{HEAD_PORT_RPC}}'}, 'hints': {'Submit': 'moor exec {{HEAD_TASK}}'}}""";

    final SchedulerHost host;

    EngineHost() {
        this(new EnginesSchedulerFactory());
    }

    EngineHost(SchedulerFactory factory) {
        host = new SchedulerHost(factory, 1);
        host.addAgent("a", 4);
        host.addAgent("b", 4);
    }

    Response submit(String fields) {
        return host.request(
                "POST",
                PATH,
                "{'id': 'c', 'template': %s%s}".formatted(TEMPLATE, fields.isEmpty() ? "" : ", " + fields));
    }

    /** Sends the definition of the cluster 'c' in the format 'moorage: 1'. */
    Response put(String fields) {
        return host.request("PUT", PATH, "{'moorage': 1, 'kind': 'engine', 'id': 'c', %s}".formatted(fields));
    }

    void start(String fields) {
        var response = submit(fields);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        converge();
    }

    /** Lets tasks launch, become ready and stop. */
    void converge() {
        for (int round = 0; round < 5; round++) {
            host.settle(2);
            host.live().stream().filter(task -> host.up(task.info().agentId())).forEach(task -> report(task, 0));
        }
    }

    /** Returns the requests that were sent to a task's mailbox since the last call, and discards all other calls. */
    List<TaskMailbox.Request> takeUpdates(SimTask task) {
        return host.takeCalls().stream()
                .flatMap(call -> call instanceof SchedulerCall.MessageExecutor message
                                && message.executorId()
                                        .value()
                                        .equals(task.info().taskId().value())
                        ? TaskMailbox.Request.decode(message.data()).stream()
                        : Stream.empty())
                .toList();
    }

    void report(SimTask task, int code) {
        host.send(new TaskStatus(
                task.info().taskId(),
                TaskState.TASK_RUNNING,
                StatusSource.AGENT,
                Optional.empty(),
                "",
                Optional.of(task.info().agentId()),
                host.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new CheckStatus.Command(Optional.of(code)))));
    }

    void exit(SimTask task, int code) {
        host.update(
                task.info().taskId(),
                code == 0 ? TaskState.TASK_FINISHED : TaskState.TASK_FAILED,
                Optional.empty(),
                Optional.of(new ExitStatus.Exited(code)));
    }

    void scale(int count, String query) {
        assertThat(host.request("PATCH", PATH + "/c" + query, "{'count': %d}".formatted(count))
                        .status())
                .isEqualTo(200);
    }

    SimTask task(String name) {
        return host.live("c." + name).getFirst();
    }

    TaskSettings settings(String name) {
        return TaskSettings.of(task(name).info());
    }

    Map<String, String> env(String name) {
        return task(name).info().command().environment();
    }

    List<String> names() {
        return host.live().stream()
                .map(task -> task.info().name().substring(2))
                .sorted()
                .toList();
    }

    String field(String pointer) {
        return host.get(PATH + "/c").at(pointer).asText();
    }
}
