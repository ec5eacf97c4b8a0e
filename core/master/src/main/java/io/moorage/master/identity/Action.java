package io.moorage.master.identity;

import java.util.List;

/**
 * What access control lists speak of: Mesos' actions that Moorage has, and a few of its own. Lists for other actions of Mesos are taken
 * and mean nothing here.
 */
public enum Action {
    REGISTER_FRAMEWORK("roles", "register_frameworks"),
    RUN_TASK("users", "run_tasks"),
    TEARDOWN_FRAMEWORK("framework_principals", "teardown_frameworks"),
    RESERVE_RESOURCES("roles", "reserve_resources"),
    UNRESERVE_RESOURCES("reserver_principals", "unreserve_resources"),
    CREATE_VOLUME("roles", "create_volumes"),
    DESTROY_VOLUME("creator_principals", "destroy_volumes"),
    RESIZE_VOLUME("roles", "resize_volumes"),
    GET_QUOTA("roles", "get_quotas"),
    UPDATE_QUOTA("roles", "update_quotas", "update_quota_configs"),
    UPDATE_WEIGHT("roles", "update_weights"),
    VIEW_ROLE("roles", "view_roles"),
    VIEW_FRAMEWORK("users", "view_frameworks"),
    VIEW_TASK("users", "view_tasks"),
    VIEW_FLAGS("flags", "view_flags"),
    GET_ENDPOINT("paths", "get_endpoints"),
    ACCESS_SANDBOX("users", "access_sandboxes"),
    ACCESS_MESOS_LOG("logs", "access_mesos_logs"),
    SET_LOG_LEVEL("level", "set_log_level"),
    UPDATE_MAINTENANCE_SCHEDULE("machines", "update_maintenance_schedules", "update_maintenance_schedule"),
    START_MAINTENANCE("machines", "start_maintenances", "start_maintenance"),
    STOP_MAINTENANCE("machines", "stop_maintenances", "stop_maintenance"),
    GET_MAINTENANCE_SCHEDULE("machines", "get_maintenance_schedules", "get_maintenance_schedule"),
    GET_MAINTENANCE_STATUS("machines", "get_maintenance_statuses", "get_maintenance_status"),
    DRAIN_AGENT("agents", "drain_agents", "drain_agent"),
    DEACTIVATE_AGENT("agents", "deactivate_agents", "deactivate_agent"),
    REACTIVATE_AGENT("agents", "reactivate_agents", "reactivate_agent"),
    MARK_AGENT_GONE("agents", "mark_agents_gone"),
    EXEC_TASK("users", "exec_tasks", "launch_nested_container_sessions_under_parent_with_user"),
    LAUNCH_SESSION_AS_USER("users", "launch_nested_container_sessions_as_user"),
    LAUNCH_NESTED_AS_USER("users", "launch_nested_containers_as_user"),
    LAUNCH_NESTED("users", "launch_nested_containers_under_parent_with_user"),
    ATTACH_INPUT("users", "attach_containers_input"),
    ATTACH_OUTPUT("users", "attach_containers_output"),
    WAIT_NESTED("users", "wait_nested_containers"),
    KILL_NESTED("users", "kill_nested_containers"),
    REMOVE_NESTED("users", "remove_nested_containers"),

    /** Ours: to change something through the routes of a plugin. */
    USE_PLUGIN("plugins", "use_plugins"),
    /** Ours: to install, remove and restart plugins. */
    MANAGE_PLUGIN("plugins", "manage_plugins"),
    /** Ours: to set and remove the secrets of roles. */
    MANAGE_SECRET("roles", "manage_secrets"),
    /** Ours: to get the private keys of the certificates that the apps of roles name for the proxy. */
    READ_CERTIFICATE_KEY("roles", "read_certificate_keys"),
    /** Ours: to issue and revoke tokens of principals. */
    MANAGE_TOKEN("token_principals", "manage_tokens");

    private final String objects;
    private final List<String> keys;

    Action(String objects, String... keys) {
        this.objects = objects;
        this.keys = List.of(keys);
    }

    /** The field of a rule that says what it is about. */
    String objects() {
        return objects;
    }

    /** The names under which a file has its rules. */
    List<String> keys() {
        return keys;
    }
}
