package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A team without grants mounts its volumes at absolute paths and resizes them. Each start appends to a file there. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can switch users")
class ResizeEndToEndTest {
    private static final String PATH = "/var/lib/moorage-test-db";
    private static final String COMMAND =
            "echo x >> %1$s/starts; set -- $(cat %1$s/starts); echo starts=$#.; exec sleep 600".formatted(PATH);
    private static final String DIRECT = "{'containerPath':'" + PATH + "','persistent':{'size':%d}}";
    private static final String NAMED =
            "{'containerPath':'data','persistent':{'size':%d}},{'containerPath':'" + PATH + "','hostPath':'data'}";

    private static LocalCluster up;
    private static TokenHolder operator;

    @BeforeAll
    static void start() throws IOException {
        up = new LocalCluster("marathon-like");
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        up.start("--authenticate", "--resources", "cpus:4;mem:2048;disk:1024");
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
    }

    @AfterAll
    static void stop() throws IOException {
        up.close();
    }

    @Test
    void shouldWaitForQuotaAndKeepTheDataThroughGrowingAndShrinking() throws Exception {
        var red = TokenHolder.create(up, "red --role red");
        operator.moor("quota", "set", "red", "--limit", "mem=100");
        run(red, app("db", 64, DIRECT.formatted(16), ""));
        awaitStarts(red, "db", 1);

        var blocked = red.moor("run", file(app("db", 128, DIRECT.formatted(32), "")), "--timeout", "0");
        var quota = "Role 'red' has a quota limit of 100 MiB of memory";
        assertThat(blocked.errors()).contains(quota);
        assertThat(red.moor("explain", "db").output()).contains(quota);
        assertThat(red.moor("describe", "db").output()).contains(quota);
        awaitStarts(red, "db", 1);

        operator.moor("quota", "set", "red", "--limit", "mem=128");
        awaitStarts(red, "db", 2);
        assertThat(red.moor("volume", "list").output()).containsPattern("\\b32( MiB|M)?\\b");
        up.await("the deployment completes", () -> red.json("/v2/deployments").isEmpty());

        var smaller = file(app("db", 32, DIRECT.formatted(8), ""));
        assertThat(red.moor("run", smaller).errors()).contains("would shrink from 32 to 8 MiB");
        assertThat(red.moor("run", smaller, "--force").errors()).isEmpty();
        awaitStarts(red, "db", 3);
        assertThat(Path.of(PATH)).doesNotExist();
    }

    @Test
    void shouldSayThatTheAgentHasNoRoomAndRollBack() throws Exception {
        var gray = TokenHolder.create(up, "gray --role gray");
        run(gray, app("big", 32, DIRECT.formatted(16), ""));

        var blocked = gray.moor("run", file(app("big", 32, DIRECT.formatted(2016), "")), "--timeout", "8");

        var waiting = "keeps its old size until it can reserve 2000 MiB of disk more";
        assertThat(blocked.errors()).contains(waiting);
        assertThat(gray.moor("explain", "big").output()).contains(waiting);
        assertThat(gray.moor("describe", "big").output()).contains(waiting);
        assertThat(gray.moor("rollback", "big").errors()).isEmpty();
        awaitStarts(gray, "big", 1);
    }

    @Test
    void shouldMountTheVolumeAndNotALinkThatAnArchivePutInItsPlace() throws Exception {
        var outside = Files.createDirectory(up.home().resolve("outside"));
        Files.setPosixFilePermissions(outside, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(shell("ln -s %s data && tar cf link.tar data".formatted(outside)))
                .isTrue();
        var fetch = "'fetch':[{'uri':'%s'}],'cmd'".formatted(up.home().resolve("link.tar"));

        run(operator, app("linked", 32, NAMED.formatted(16), "").replace("'cmd'", fetch));

        awaitStarts(operator, "linked", 1);
        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void shouldResizeAPodAndAnAppThatNamesItsVolume() throws Exception {
        var green = TokenHolder.create(up, "green --role green");

        for (int starts = 1; starts <= 2; starts++) {
            run(green, """
                {'id':'/duo','volumes':[{'name':'data','persistent':{'size':%d}}],'containers':[
                 {'name':'a','exec':{'command':{'shell':'%s'}},'resources':{'cpus':0.1,'mem':%d},
                  'volumeMounts':[{'name':'data','mountPath':'%s'}]}]}""".formatted(16 * starts, COMMAND, 32 * starts, PATH));
            run(green, app("named", 32 * starts, NAMED.formatted(16 * starts), ""));
            awaitStarts(green, "duo", starts);
            awaitStarts(green, "named", starts);
        }
    }

    @Test
    @Tag("docker")
    void shouldDoTheSameInAnImage() throws Exception {
        var image = "moorage-test/resize:" + UUID.randomUUID();
        assumeTrue(
                shell("mkdir bin && cp /bin/busybox bin && for p in sh cat sleep; do ln -s busybox bin/$p; done"
                        + " && tar c bin | docker import - " + image),
                "needs Docker and busybox-static");
        var blue = TokenHolder.create(up, "blue --role blue");
        var docker = "'type':'DOCKER','docker':{'image':'%s'},".formatted(image);
        try {
            for (int starts = 1; starts <= 2; starts++) {
                run(blue, app("image-direct", 32 * starts, DIRECT.formatted(16 * starts), docker));
                run(blue, app("image-named", 32 * starts, NAMED.formatted(16 * starts), docker));
                awaitStarts(blue, "image-direct", starts);
                awaitStarts(blue, "image-named", starts);
            }
        } finally {
            blue.moor("rm", "image-direct");
            blue.moor("rm", "image-named");
            up.await("the containers stop", () -> blue.json("/v2/deployments").isEmpty());
            shell("docker rmi -f " + image);
        }
    }

    private static String app(String id, int mem, String volumes, String docker) {
        return "{'id':'/%s','cmd':'%s','cpus':0.1,'mem':%d,'taskKillGracePeriodSeconds':1,'container':{%s'volumes':[%s]}}"
                .formatted(id, COMMAND, mem, docker, volumes);
    }

    private static void run(TokenHolder user, String definition) throws IOException {
        assertThat(user.moor("run", file(definition)).errors()).isEmpty();
    }

    private static void awaitStarts(TokenHolder user, String id, int count) {
        up.await(
                "%s has started %d times".formatted(id, count),
                () -> user.moor("logs", id).output().contains("starts=%d.".formatted(count)));
    }

    private static String file(String json) throws IOException {
        return Files.writeString(up.home().resolve("app.json"), json.replace('\'', '"'))
                .toString();
    }

    private static boolean shell(String command) throws Exception {
        return new ProcessBuilder("sh", "-c", command)
                        .directory(up.home().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
