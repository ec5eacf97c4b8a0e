package io.moorage.server.up;

import io.moorage.server.agent.AgentFlags;
import io.moorage.server.master.MasterFlags;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What was said of {@code up}.
 *
 * @param agent what all its agents have in common
 * @param masters the number of masters; absent to keep that of the data directory
 * @param masterArguments the flags for masters that run as child processes
 */
public record UpFlags(
        MasterFlags master,
        Path data,
        int agents,
        AgentFlags agent,
        Optional<Integer> masters,
        List<String> masterArguments) {}
