package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.scheduler.Response;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs with {@code buildOnly}. */
class BuildJobTest {
    private static final String KIND = "/moorage/v1/workloads/batch";
    private static final String BUNDLE = "sha256:" + "a".repeat(64);
    private static final String PLAIN = "'buildOnly':true,'build':'BUNDLE'";

    private final BatchHost host = new BatchHost(1);

    @Test
    void shouldLaunchABuildWithItsContextAndSecretsAndStoreItAsGiven() {
        host.addAgent("a1", 10);
        var build =
                "{'context':'BUNDLE','dockerfile':'docker/App','target':'run','args':{'A':'x=y z'},'secrets':{'npm':'token'},'login':'hub'}";
        assertThat(put("j", "'buildOnly':true,'build':" + build).status()).isLessThan(300);

        host.start();

        var task = host.live().getFirst().info();
        assertThat(ImageBuild.isBuild(task)).isTrue();
        assertThat(ImageBuild.parse(task.command().arguments()))
                .contains(new ImageBuild("docker/App", Optional.of("run"), new TreeMap<>(Map.of("A", "x=y z"))));
        assertThat(task.command().uris().getFirst().bundle()).contains(BUNDLE);
        assertThat(task.secretFiles().keySet()).containsExactly(ImageBuild.LOGIN, ImageBuild.SECRETS + "npm");
        assertThat(task.files().orElseThrow().outputs()).isEqualTo(List.of(ImageBuild.RESULT));
        assertThat(host.world()
                        .get(KIND + "/j?view=definition")
                        .findValue("build")
                        .toString())
                .isEqualTo(build.replace('\'', '"').replace("BUNDLE", BUNDLE));
    }

    @Test
    void shouldSendARolesBuildsToOneAgent() {
        List.of("a1", "a2", "a3", "a4").forEach(name -> host.addAgent(name, 10));
        var agents = new HashSet<AgentId>();

        for (int i = 0; i < 6; i++) {
            put("j" + i, PLAIN);
            host.start();
            agents.add(host.live("j" + i).getFirst().info().agentId());
        }

        assertThat(agents).hasSize(1);
    }

    @Test
    void shouldUseAnotherAgentWhileThePreferredOneIsFull() {
        List.of("a1", "a2").forEach(name -> host.addAgent(name, 1));
        put("one", PLAIN + ",'cpus':1");
        put("two", PLAIN + ",'cpus':1");

        host.start();

        assertThat(host.live()).hasSize(2);
    }

    @Test
    void shouldNotRepeatAFailedBuild() {
        List.of("a1", "a2").forEach(name -> host.addAgent(name, 1));
        put("j", PLAIN);
        host.start();

        host.exit(host.live().getFirst(), 1);
        host.start();

        assertThat(host.tasks()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'build':'.'                                                            | Must be replaced with 'image'
            'buildOnly':true,'command':'x'                                         | Needs 'build'
            'buildOnly':true,'build':'.'                                           | ID of an uploaded bundle
            'buildOnly':true,'build':'BUNDLE','array':3                            | Cannot be combined with 'buildOnly'
            'buildOnly':true,'build':'BUNDLE','env':{'PATH':'.'}                   | Cannot be combined with 'buildOnly'
            'buildOnly':true,'build':'BUNDLE','network':['other']                  | private network
            'buildOnly':true,'build':{'context':'BUNDLE','mem':'1GiB'}             | set the job's 'mem'
            'buildOnly':true,'build':{'context':'BUNDLE','dockerfile':'../x'}      | inside the context
            'buildOnly':true,'build':{'context':'BUNDLE','target':'--help'}        | only letters
            'buildOnly':true,'build':{'context':'BUNDLE','secrets':{'a,src=b':'s'}} | only letters
            """)
    void shouldRejectAnInvalidBuild(String fields, String message) {
        var response = put("j", fields);

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains(message);
    }

    private Response put(String id, String fields) {
        return host.world()
                .request(
                        "PUT",
                        KIND,
                        "{'moorage':1,'kind':'job','id':'%s',%s}".formatted(id, fields.replace("BUNDLE", BUNDLE)));
    }
}
