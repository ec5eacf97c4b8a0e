package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Optional;

/** The caller's identity and rights, from which a client decides which actions to offer. */
public final class RightsApi {
    public static final Operation<Empty, Rights> GET_RIGHTS = Operation.get(
                    "/access/rights", READ, "Get who the caller is and what it may do")
            .needs(LEADER)
            .with(Parameter.text("role", "Adds the rights on this role."))
            .with(Parameter.text("framework", "Adds the rights on the framework with this ID."))
            .with(Parameter.text("task", "Adds the rights on this task of that framework."))
            .returns(Rights.class);

    public record Rights(
            @Field("Absent if the request is not authenticated.")
            Optional<String> principal,

            @Field("The roles to which the token is confined; empty if it is not.")
            List<String> roles,

            @Field("Whether the token is read-only.") boolean readOnly,

            @Field("Whether the caller may view all work, and change all workloads, plugins, roles and agents.")
            boolean operator,

            @Field("Whether changes need credentials that the request lacks.")
            boolean signInToChange,

            ClusterRights cluster,
            PluginRights plugins,
            Optional<RoleRights> role,
            Optional<FrameworkRights> framework,
            Optional<TaskRights> task) {}

    public record ClusterRights(
            @Field("Of at least one role.") boolean viewRoles,
            @Field("Of at least one role.") boolean configureRoles,
            @Field("Of at least one framework's tasks.") boolean readFiles,
            boolean viewAgentUsage,
            boolean deactivateAgents,
            boolean reactivateAgents,
            boolean drainAgents,
            boolean markAgentsGone,

            @Field("To view and change the launch policy, ACLs and credentials.")
            boolean manageRules) {}

    public record PluginRights(
            @Field("The workload kinds that the caller may view; absent if all.")
            Optional<List<String>> viewKinds,

            @Field("The workload kinds that the caller may create and change; absent if all.")
            Optional<List<String>> changeKinds,

            @Field("The plugins through which the caller may make changes; absent if all.")
            Optional<List<String>> use,

            @Field("The plugins that the caller may restart and remove; absent if all.")
            Optional<List<String>> manage) {}

    public record RoleRights(boolean setLimits, boolean setGuarantees, boolean setWeight, boolean setPriority) {}

    public record FrameworkRights(boolean tearDown) {}

    public record TaskRights(boolean readFiles, boolean exec, boolean signal) {}

    private RightsApi() {}
}
