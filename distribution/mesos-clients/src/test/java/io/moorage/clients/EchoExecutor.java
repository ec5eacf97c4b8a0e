package io.moorage.clients;

import java.lang.reflect.Proxy;
import org.apache.mesos.Executor;
import org.apache.mesos.ExecutorDriver;
import org.apache.mesos.MesosExecutorDriver;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;

/** An executor that reports its tasks as running until they are killed, and echoes messages. */
public final class EchoExecutor {
    private EchoExecutor() {}

    public static void main(String[] args) {
        var executor = (Executor) Proxy.newProxyInstance(
                Executor.class.getClassLoader(), new Class<?>[] {Executor.class}, (proxy, method, arguments) -> {
                    var driver = (ExecutorDriver) arguments[0];
                    return switch (method.getName()) {
                        case "launchTask" ->
                            report(driver, ((TaskInfo) arguments[1]).getTaskId(), TaskState.TASK_RUNNING);
                        case "frameworkMessage" -> driver.sendFrameworkMessage((byte[]) arguments[1]);
                        case "killTask" -> {
                            report(driver, (TaskID) arguments[1], TaskState.TASK_KILLED);
                            yield driver.stop();
                        }
                        default -> Status.DRIVER_RUNNING;
                    };
                });
        System.exit(new MesosExecutorDriver(executor).run() == Status.DRIVER_STOPPED ? 7 : 1);
    }

    private static Status report(ExecutorDriver driver, TaskID id, TaskState state) {
        return driver.sendStatusUpdate(
                TaskStatus.newBuilder().setTaskId(id).setState(state).build());
    }
}
