package io.moorage.agent.daemon.volumes;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;

/** What named volumes need from the rest of the agent. Any thread may call it. */
public interface TaskControl {
    AgentImage image();

    /** Passes an input to the engine. */
    void offer(AgentInput input);

    ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException;

    /** Sets whether the results of the container's checks are ignored. */
    void suspendChecks(ContainerId container, boolean suspended);
}
