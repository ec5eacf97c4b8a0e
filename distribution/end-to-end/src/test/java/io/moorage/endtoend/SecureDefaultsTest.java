package io.moorage.endtoend;

import static io.moorage.endtoend.StartedCluster.Start.BY_HAND;
import static io.moorage.endtoend.StartedCluster.Start.SETUP;
import static io.moorage.endtoend.StartedCluster.Start.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.endtoend.StartedCluster.Start;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts a cluster in each of the three ways, with no flag for a protection, and finds its protections by their effects. */
@Tag("gate")
@Tag("root")
@Tag("hosts")
class SecureDefaultsTest {
    private static final Set<Start> ALL = EnumSet.allOf(Start.class);
    private static final Set<Start> WITH_TLS = EnumSet.of(BY_HAND, SETUP);
    private static final String DEFAULT_UID = RoleUser.DEFAULT.split(":", 2)[0];
    private static final String TEAM_UID = RoleUser.of(new Role("shop")).split(":", 2)[0];
    private static final String REJECTED = "000";

    private static final List<Protection> PROTECTIONS = List.of(
            new Protection("another user needs a token", ALL, SecureDefaultsTest::needsToken),
            new Protection("the owner needs no token", EnumSet.of(UP), SecureDefaultsTest::admitsOwner),
            new Protection("no JSONP for another origin", ALL, SecureDefaultsTest::refusesJsonp),
            new Protection("nothing listens for the network", EnumSet.of(UP), SecureDefaultsTest::staysOnLoopback),
            new Protection("the network gets only TLS", WITH_TLS, SecureDefaultsTest::speaksOnlyTls),
            new Protection("settings belong to the cluster", ALL, SecureDefaultsTest::hasSettings),
            new Protection("a partial policy keeps the firewall", WITH_TLS, SecureDefaultsTest::keepsFirewall),
            new Protection("the default role is not root", WITH_TLS, SecureDefaultsTest::isUnprivileged),
            new Protection("the default role is closed", WITH_TLS, SecureDefaultsTest::closesDefaultRole),
            new Protection("a team is not root, and closed", WITH_TLS, SecureDefaultsTest::closesTeam),
            new Protection("the proxy and monitoring keep access", ALL, SecureDefaultsTest::admitsProxy),
            new Protection("engines are closed", ALL, SecureDefaultsTest::closesEngines),
            new Protection("a token needs a role, and stays revoked", ALL, SecureDefaultsTest::limitsTokens),
            new Protection("join tokens are listed", WITH_TLS, SecureDefaultsTest::listsJoinTokens),
            new Protection("a team reaches no link-local address", WITH_TLS, SecureDefaultsTest::closesLinkLocal),
            new Protection("a team downloads nothing from loopback", ALL, SecureDefaultsTest::closesLoopback),
            new Protection("readers see no variables", ALL, SecureDefaultsTest::hidesVariables),
            new Protection("backups exist and are encrypted", ALL, SecureDefaultsTest::encryptsBackups));

    private record Protection(String name, Set<Start> appliesTo, Consumer<StartedCluster> check) {}

    @ParameterizedTest
    @EnumSource
    void shouldHaveItsProtectionsInForce(Start start, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (var cluster = new StartedCluster(start, directory)) {
            var missing = new ArrayList<String>();
            for (var protection : PROTECTIONS) {
                try {
                    if (protection.appliesTo().contains(start)) {
                        protection.check().accept(cluster);
                    }
                } catch (AssertionError e) {
                    missing.add(protection.name() + ": " + e.getMessage());
                }
            }
            assertThat(missing).isEmpty();
        }
    }

    /** A cluster without TLS stores what an earlier release did: no {@code confined}, and no {@code protect_services}. */
    @Test
    void shouldKeepRunningWhatWasStoredBefore(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        // given
        try (var cluster = new StartedCluster(UP, directory)) {
            var writer = """
                    echo '{moorage: 1, kind: service, id: %s, mem: 32MiB, volumes: {data: {name: notes, size: 8MiB}},
                      env: {V: "%d"}, command: "id -u >>data/users; exec sleep 600"}' >writer.yaml
                    moor run writer.yaml""";
            var users = "find . -name users -path '*volume*' -exec cat {} + | xargs";
            cluster.host.output(writer.formatted("old", 1));
            int port = cluster.port("shop", "PORT");

            // when
            var admin = cluster.restartWithTls();
            admin.output(writer.formatted("old", 2));

            // then the team's service stays open, and the update stays root
            assertThat(admin.output("moor rules show launch-policy")).containsPattern("protect_services\" *: false");
            assertThat(cluster.get(admin, StartedCluster.AS_NOBODY, port)).isEqualTo("200");
            admin.await(users, "0 0");

            // and a new service can write to the volume, and use its own files below root's home
            admin.output("moor rm old");
            admin.output(writer.formatted("new", 1));
            admin.await(users, "0 0 " + DEFAULT_UID);
            assertThat(admin.output("""
                            moor exec new -- sh -c 'cat $MESOS_SANDBOX/data/users; ls %s' | xargs
                            mkdir code; echo uploaded >code/input; printf hidden | moor secret set key >/dev/null
                            echo '{moorage: 1, kind: job, id: files, workdir: code, outputs: [out], files: {key: {secret: key}},
                              command: "cat $MESOS_SANDBOX/input key | tee out; $JAVA_HOME/bin/java -Xmx16m --version"}' >job.yaml
                            moor run job.yaml; moor logs files""".formatted(admin.home())))
                    .contains("0 0 " + DEFAULT_UID, "uploaded\nhidden")
                    .doesNotContain("own.yaml");
        }
    }

    private static void needsToken(StartedCluster cluster) {
        assertThat(cluster.host.output(StartedCluster.AS_NOBODY + cluster.status("/moorage/v1/state")))
                .isEqualTo("401");
    }

    private static void admitsOwner(StartedCluster cluster) {
        assertThat(cluster.host.output(cluster.status("/moorage/v1/state"))).isEqualTo("200");
    }

    private static void refusesJsonp(StartedCluster cluster) {
        assertThat(cluster.host.output(cluster.status("/state?jsonp=f") + " -H 'Sec-Fetch-Site: same-site'"
                        + " -H \"Authorization: Bearer $MOOR_TOKEN\""))
                .isEqualTo("403");
    }

    private static void staysOnLoopback(StartedCluster cluster) {
        assertThat(cluster.get(cluster.outside, "", 5050)).isEqualTo(REJECTED);
        assertThat(cluster.get(cluster.outside, "", cluster.port("web", "PORT")))
                .isEqualTo(REJECTED);
    }

    private static void speaksOnlyTls(StartedCluster cluster) {
        assertThat(cluster.outside.output(cluster.status("/moorage/v1/state"))).isEqualTo("401");
        assertThat(cluster.get(cluster.outside, "", 5050)).isNotEqualTo("200");
    }

    private static void hasSettings(StartedCluster cluster) {
        assertThat(cluster.host.output("moor settings set backup-keep=7 >/dev/null; moor settings"))
                .containsPattern("backup-keep +7")
                .containsPattern("backup-interval +1h")
                .containsPattern("renew-expired-certificates +true");
    }

    /** The cluster's start has applied a policy that does not name the protection. */
    private static void keepsFirewall(StartedCluster cluster) {
        assertThat(cluster.host.output("moor rules show launch-policy"))
                .contains("shop.localhost")
                .containsPattern("protect_services\" *: \\{");
    }

    private static void isUnprivileged(StartedCluster cluster) {
        assertThat(cluster.fact("web", "UID")).isEqualTo(DEFAULT_UID);
        assertThat(cluster.fact("job", "UID")).isEqualTo(DEFAULT_UID);
        assertThat(cluster.fact("root", "UID")).isEqualTo("0");
    }

    private static void closesDefaultRole(StartedCluster cluster) {
        for (var id : List.of("web", "root", "job")) {
            assertClosed(cluster, id, DEFAULT_UID, TEAM_UID);
        }
    }

    private static void closesTeam(StartedCluster cluster) {
        assertThat(cluster.fact("shop", "UID")).isEqualTo(TEAM_UID);
        assertClosed(cluster, "shop", TEAM_UID, DEFAULT_UID);
    }

    private static void assertClosed(StartedCluster cluster, String id, String ownUid, String otherUid) {
        int port = cluster.port(id, "PORT");
        cluster.awaitOpen(cluster.host, StartedCluster.as(ownUid), port);
        assertThat(cluster.get(cluster.host, StartedCluster.as(otherUid), port))
                .as("%s from another role", id)
                .isEqualTo(REJECTED);
        assertThat(cluster.get(cluster.outside, "", port))
                .as("%s from the network", id)
                .isEqualTo(REJECTED);
    }

    private static void admitsProxy(StartedCluster cluster) {
        for (var id : List.of("web", "shop")) {
            cluster.host.await("curl -sm 5 -H 'Host: %s.localhost' %s/facts".formatted(id, cluster.proxy), "UID=");
        }
        cluster.awaitOpen(cluster.host, StartedCluster.AS_NOBODY, cluster.port("web", "PORT_METRICS"));
    }

    private static void closesEngines(StartedCluster cluster) {
        int port = cluster.port("engine", "PORT");
        cluster.awaitOpen(cluster.host, StartedCluster.as(cluster.fact("engine", "UID")), port);
        assertThat(cluster.get(cluster.outside, "", port)).isEqualTo(REJECTED);
    }

    private static void limitsTokens(StartedCluster cluster) {
        assertThat(cluster.host.run("moor token create ann").output()).contains("--role", "--admin");
        assertThat(cluster.host.output("""
                        token=$(moor token create ann --role lab 2>/dev/null)
                        %1$s -H "Authorization: Bearer $token"
                        moor token revoke ann >/dev/null 2>&1
                        %1$s -H "Authorization: Bearer $token\"""".formatted(cluster.status("/moorage/v1/state"))))
                .isEqualTo("200401");
    }

    private static void listsJoinTokens(StartedCluster cluster) {
        assertThat(cluster.printed).doesNotContain("--join");
        assertThat(cluster.host.output("moor cluster token --master %s:5050 %s >/dev/null; moor token list"
                        .formatted(CabledHosts.MASTER, cluster.secretFlag)))
                .contains("join");
    }

    private static void closesLinkLocal(StartedCluster cluster) {
        assertThat(cluster.fact("web", "LINK_LOCAL")).isEqualTo("200");
        assertThat(cluster.fact("shop", "LINK_LOCAL")).isEqualTo(REJECTED);
    }

    private static void closesLoopback(StartedCluster cluster) {
        var result = cluster.team.run("""
                echo '{moorage: 1, kind: job, id: shop-fetch, command: "true", fetch: ["http://127.0.0.1:%d/index.html"]}' >fetch.yaml
                moor run fetch.yaml""".formatted(StartedCluster.STAND_IN_PORT));
        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains("local_urls");
    }

    private static void hidesVariables(StartedCluster cluster) {
        assertThat(cluster.host.output("""
                        token=$(moor token create reader --read-only 2>/dev/null)
                        curl -ks -H "Authorization: Bearer $token" $MOOR_MASTER/v2/apps/web""")).contains("PASSWORD").doesNotContain(StartedCluster.PASSWORD);
    }

    private static void encryptsBackups(StartedCluster cluster) {
        cluster.host.output("moor backup; moor backup copy.bin");
        assertThat(cluster.host.output("grep -rla %s . || true".formatted(StartedCluster.PASSWORD)))
                .contains("/registry/");
        var stored = cluster.host.output("find . -type f -path '*/store/*'");
        assertThat(stored).contains("backups/");
        assertThat(cluster.host.output("""
                        for file in copy.bin $(find . -type f -path '*/store/*'); do
                            { cat $file; gzip -cd $file || true; unzip -p $file || true; } 2>/dev/null | grep -ac %s || true
                        done | sort -u""".formatted(StartedCluster.PASSWORD))).isEqualTo("0\n");
        assertThat(cluster.host.output("moor cluster recovery-key " + cluster.secretFlag))
                .isNotBlank();
    }
}
