package io.moorage.master.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskToken;
import io.moorage.api.TokenScope;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A task's token never has more rights than its role or its submitter. */
class TaskTokenRightsTest {
    private static final LaunchPolicy GRANTS = LaunchPolicyReader.read("""
            {"protect_services": {"ingress_roles": ["edge"], "monitoring_roles": ["watch"]}}""");

    private final TaskTokenAcls.Cache cache = new TaskTokenAcls.Cache();

    private String violation(String acls, String tokenRole, String role, TokenScope scope) {
        var rules = Acls.parse(acls);
        var ann = new Caller(Optional.of("ann"), List.of(new Role(tokenRole)), false, false, Optional.of("t"));
        var requester = new Requester(ann.principal(), ann.roles(), GRANTS, rules.users(ann, cache.exceed(rules, ann)));
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .secretFiles(new TreeMap<>(Map.of(TaskToken.DIRECTORY, TaskToken.reference(scope, Optional.empty()))))
                .build();
        return requester
                .violation(new Role(role), requester.withDefaultUser(new Role(role), task))
                .orElse("");
    }

    @Test
    void shouldRejectASubmitterWhomTheAclsRestrictMoreThanTheTask() {
        var denied = """
                {"exec_tasks": [{"principals": {"values": [%s]}, "users": {"type": "NONE"}}]}""";
        var granted = """
                {"update_quotas": [{"principals": {"values": ["task:red/x"]}, "roles": {"type": "ANY"}}]}""";

        assertThat(violation("{}", "red", "red", TokenScope.WRITE)).isEmpty();
        assertThat(violation(denied.formatted("\"ann\""), "red", "red", TokenScope.WRITE))
                .contains("more than you");
        assertThat(violation(denied.formatted("\"ann\", \"task:red\", \"task:red/%\""), "red", "red", TokenScope.WRITE))
                .isEmpty();
        assertThat(violation(granted, "red", "red", TokenScope.WRITE)).contains("more than you");
        assertThat(violation(granted, "blue", "blue", TokenScope.WRITE)).isEmpty();
    }

    @Test
    void shouldGiveATenantNeitherAnotherUserNorOtherRolesKeys() {
        assertThat(violation("{}", "red", "red/x", TokenScope.WRITE)).contains("Use role 'red'");
        assertThat(violation("{}", "red", "red/x", TokenScope.READ)).isEmpty();
        assertThat(violation("{}", "edge", "edge", TokenScope.INGRESS)).contains("keys of all roles");
        assertThat(violation("{}", "red", "red", TokenScope.INGRESS)).isEmpty();
    }

    @Test
    void shouldCoverAllRolesOnlyForTheGrantedScope() {
        var unconfined = new ArrayList<String>();
        for (var role : List.of("edge", "watch", "red", "*")) {
            for (var scope : TokenScope.values()) {
                var task = new TokenHoldingTask(
                        scope, new Role(role), new AgentId("a"), new TaskKey(new FrameworkId("f"), new TaskId("t.1")));
                assertThat(TokenHoldingTask.parse(task.text())).contains(task);
                if (!task.caller(GRANTS).confined()) {
                    unconfined.add(role + " " + scope.word());
                }
            }
        }

        assertThat(unconfined).containsExactly("edge ingress", "watch monitoring");
    }
}
