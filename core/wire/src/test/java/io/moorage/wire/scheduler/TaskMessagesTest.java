package io.moorage.wire.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CheckInfo;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.HealthCheck;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Resources;
import io.moorage.api.SecretReference;
import io.moorage.api.SecretRules;
import io.moorage.api.SharedDirectory;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.wire.ContainerMessages;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskMessagesTest {
    private static final String TASK = "{'name':'t','task_id':{'value':'t'},'agent_id':{'value':'a'},"
            + "'resources':[{'name':'cpus','type':'SCALAR','scalar':{'value':1}}],'command':{'value':'run'},%s}";

    @Test
    void shouldReadForHowLongATaskMayRun() throws Exception {
        assertThat(read("'max_completion_time':{'nanoseconds':3000000000}").maxCompletionTime())
                .contains(Duration.ofSeconds(3));
    }

    @Test
    void shouldReadHowFarATaskMayGoBeyondItsResources() throws Exception {
        assertThat(read("'limits':{'cpus':{'value':1.5}}").limits())
                .isEqualTo(new TaskLimits(Optional.of(1_500L), Optional.empty()));
        assertThat(read("'limits':{'cpus':{'value':'Infinity'}}").limits().cpuThousandths())
                .contains(TaskLimits.UNBOUNDED);
    }

    @Test
    void shouldReadWhichUrisToCache() throws Exception {
        var command = "'run','uris':[{'value':'hdfs://nn/a','cache':true},{'value':'/b'}]";
        assertThat(task(TASK.formatted("'data':''").replace("'run'", command), "")
                        .command()
                        .uris())
                .extracting(uri -> uri.cache())
                .containsExactly(true, false);
    }

    @Test
    void shouldReadSecretReferences() throws Exception {
        var command = "'run','environment':{'variables':[{'name':'P','secret':{'reference':{'name':'db'}}}]}";
        var task = task(TASK.formatted("'data':''").replace("'run'", command), "");
        assertThat(task.secrets()).containsEntry("P", new SecretReference("db", Optional.empty()));
        assertThat(task.command().environment()).isEmpty();
    }

    @Test
    void shouldReadSecretFilesPullCredentialsAndInlineValues() throws Exception {
        var part = "'container':{'type':'DOCKER','docker':{'image':'i'},"
                + "'mesos':{'image':{'type':'DOCKER','docker':{'name':'i','config':{'reference':{'name':'login'}}}}},"
                + "'volumes':[{'mode':'RO','container_path':'f','source':{'type':'SECRET','secret':%s}}]}";
        var task = read(part.formatted("{'reference':{'name':'db','key':'pw'}}"));
        assertThat(task.secretFiles()).containsEntry("f", new SecretReference("db", Optional.of("pw")));
        assertThat(task.pullSecret().map(SecretReference::name)).contains("login");
        assertThat(task.container().orElseThrow().volumes()).isEmpty();
        assertThat(read(part.formatted("{'type':'VALUE','value':{'data':'eA=='}}"))
                        .secretFiles())
                .containsEntry("f", SecretReference.ofInline(Blob.utf8("x")));
        for (var invalid : List.of(
                "{}",
                "{'type':'VALUE','reference':{'name':'db'}}",
                "{'value':{'data':''},'reference':{'name':'db'}}")) {
            assertThatThrownBy(() -> read(part.formatted(invalid)))
                    .hasMessageContaining("either 'reference' or 'value'");
        }
        assertThat(SecretRules.problem(read(part.formatted("{'value':{'data':'" + "AAAA".repeat(90_000) + "'}}")))
                        .orElseThrow())
                .contains("inline secrets exceed");
    }

    @Test
    void shouldReadSharedDirectoriesOnlyInsideTheExecutorsSandbox() throws Exception {
        var part = "'container':{'type':'MESOS','volumes':[{'mode':'RW','container_path':'in',"
                + "'source':{'sandbox_path':{'type':'PARENT','path':'data'}}}]}";
        assertThat(read(part).sharedDirectories()).containsExactly(new SharedDirectory("data", "in"));
        assertThatThrownBy(() -> read(part.replace("data", "../data"))).hasMessageContaining("slash");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'type':'MESOS'", "'type':'DOCKER','docker':{'image':'app','network':'USER'}"})
    void shouldReadAndWriteNamedNetworksAndHostVolumes(String runtime) throws Exception {
        var info = read("'container':{" + runtime
                        + ",'volumes':[{'mode':'RO','host_path':'/srv','container_path':'in'}],"
                        + "'network_infos':[{'name':'blue','labels':{'labels':[{'key':'k','value':'v'}]},"
                        + "'port_mappings':[{'host_port':31000,'container_port':80}]}]}")
                .container()
                .orElseThrow();

        assertThat(info.hasImage()).isEqualTo(runtime.contains("DOCKER"));
        assertThat(info.networks()).containsExactly(new NamedNetwork("blue", new TreeMap<>(Map.of("k", "v"))));
        assertThat(info.portMappings()).containsExactly(new ContainerInfo.PortMapping(31000, 80, "tcp"));
        assertThat(info.volumes()).containsExactly(new ContainerInfo.Volume("/srv", "in", true));
        assertThat(ContainerReader.read(Optional.of(ContainerMessages.write(info)), Optional.empty()))
                .contains(info);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'docker':{'image':'app','network':'USER'} | Specify both or neither
            'network_infos':[{'name':'container:other'}] | Invalid network name
            'network_infos':[{'name':'n','ip_addresses':[{'ip_address':'192.0.2.1'}]}] | static IP
            """)
    void shouldRejectInvalidNetworks(String part, String message) {
        assertThatThrownBy(() -> read("'container':{'type':'DOCKER'," + part + "}"))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",'cached':false"})
    void shouldReadBackAnImageInAMesosContainerAsItWasSent(String cached) throws Exception {
        var sent = "{'type':'MESOS','volumes':[{'mode':'RO','container_path':'in','host_path':'/srv'}],'hostname':'h',"
                + "'mesos':{'image':{'type':'DOCKER','docker':{'name':'app'}" + cached + "}},"
                + "'network_infos':[{'name':'blue','port_mappings':[{'host_port':31000,'container_port':80,'protocol':'udp'}]}]}";

        var info = read("'container':" + sent, "ann").container().orElseThrow();

        assertThat(info.forcePullImage()).isEqualTo(!cached.isEmpty());
        assertThat(info.parameters()).contains(new ContainerInfo.Parameter("user", "ann"));
        assertThat(ContainerMessages.write(info))
                .isEqualTo(parse(TASK.formatted("'container':" + sent))
                        .message("container")
                        .orElseThrow());
    }

    @Test
    void shouldReadVolumeSourcesAndThePullSecretOfAMesosImage() throws Exception {
        var task = read("""
                'container':{'type':'MESOS',
                 'mesos':{'image':{'type':'DOCKER','docker':{'name':'i','config':{'reference':{'name':'login'}}}}},
                 'volumes':[{'mode':'RO','container_path':'/a','source':{'type':'HOST_PATH','host_path':{'path':'/srv'}}},
                  {'mode':'RW','container_path':'/b','source':{'sandbox_path':{'type':'SELF','path':'own'}}}]}""");

        assertThat(task.pullSecret().map(SecretReference::name)).contains("login");
        assertThat(SecretRules.problem(task)).isEmpty();
        assertThat(task.container().orElseThrow().volumes())
                .containsExactly(
                        new ContainerInfo.Volume("/srv", "/a", true), new ContainerInfo.Volume("own", "/b", false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'type':'MESOS','mesos':{'image':{'type':'APPC','appc':{'name':'a'}}} | does not support APPC images
            'type':'MESOS','mesos':{'image':{'type':'DOCKER'}} | image has no name
            'type':'MESOS','mesos':{'image':{'type':'DOCKER','docker':{'name':''}}} | image has no name
            'type':'DOCKER','mesos':{'image':{'type':'DOCKER','docker':{'name':'i'}}} | 'docker' is not set
            'type':'MESOS','volumes':[{'mode':'RW','container_path':'d','source':{'sandbox_path':{'path':'/etc'}}}] | relative
            'type':'MESOS','volumes':[{'mode':'RW','container_path':'d','source':{'host_path':{'path':'x'}}}] | absolute
            'type':'MESOS','volumes':[{'mode':'RW','container_path':'d','source':{'docker_volume':{'name':'x'}}}] | host volumes
            """)
    void shouldRejectInvalidImagesAndVolumeSources(String part, String message) {
        assertThatThrownBy(() -> read("'container':{" + part + "}")).hasMessageContaining(message);
    }

    @Test
    void shouldRejectAnImageOnTheDefaultExecutor() {
        var json = TASK.formatted("'data':''").replace("'command':{'value':'run'}", """
                'executor':{'type':'DEFAULT','executor_id':{'value':'e'},
                 'container':{'type':'MESOS','mesos':{'image':{'type':'DOCKER','docker':{'name':'i'}}}}}""");

        assertThatThrownBy(() -> task(json, "")).hasMessageContaining("must not be set for 'DEFAULT' executor");
    }

    @Test
    void shouldRunATaskAsItsUser() throws Exception {
        assertThat(read("'data':''", "ann").command().user()).contains("ann");
        assertThat(read("'data':''", "").command().user()).isEmpty();
    }

    @Test
    void shouldReadWhatIsToBeLookedUpOfATask() throws Exception {
        // given
        var http = "'check':{'type':'HTTP','http':{'port':80,'path':'/x'},'delay_seconds':0.5}";
        var command = "'check':{'type':'COMMAND','command':{'command':{'value':'exit 3'}}}";

        // when, then
        assertThat(read(http).check())
                .contains(new CheckInfo(
                        new HealthCheck.Http("http", 80, "/x"),
                        Duration.ofMillis(500),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(20)));
        assertThat(read(command).check().orElseThrow().probe())
                .isEqualTo(new HealthCheck.Command(CommandInfo.shell("exit 3", Map.of())));
    }

    @Test
    void shouldTellByWhatIsLookedUpWhichHealthCheckAnOlderFrameworkMeans() throws Exception {
        assertThat(read("'health_check':{'http':{'port':80}}")
                        .healthCheck()
                        .orElseThrow()
                        .probe())
                .isEqualTo(new HealthCheck.Http("http", 80, "/"));
        assertThat(read("'health_check':{'command':{'value':'true'}}")
                        .healthCheck()
                        .orElseThrow()
                        .probe())
                .isEqualTo(new HealthCheck.Command(CommandInfo.shell("true", Map.of())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'name':'disk','type':'SCALAR','scalar':{'value':0}",
                "'name':'gpus','type':'SCALAR','scalar':{'value':-0.0}",
                "'name':'cpus','type':'SCALAR','scalar':{'value':0}",
                "'name':'cpus','type':'SCALAR','scalar':{'value':0},'revocable':{}",
                "'name':'disk','type':'SCALAR','scalar':{'value':0},'role':'web','reservation':{}",
                "'name':'ports','type':'RANGES','ranges':{}",
                "'name':'slots','type':'SET','set':{}"
            })
    void shouldIgnoreEmptyResources(String resource) throws Exception {
        var json = TASK.formatted("'data':''").replace("}}],", "}},{%s}],".formatted(resource));

        assertThat(task(json, "").resources()).isEqualTo(Resources.of(1, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0001", "-0.0001"})
    void shouldRefuseWhoAsksForLessThanThereIsOfAnything(String amount) {
        assertThatThrownBy(() -> task(
                        TASK.replace("'value':1}", "'value':%s}".formatted(amount))
                                .formatted("'data':''"),
                        ""))
                .hasMessage(
                        "Resource 'cpus:%s' is invalid: Invalid scalar resource: value <= 0. Request at least 0.001, or omit the resource.",
                        amount);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    'max_completion_time':{'nanoseconds':-1} | Task's 'max_completion_time' must be non-negative
                    'check':{} | Task uses invalid check: CheckInfo must specify 'type'
                    'check':{'type':'UNKNOWN'} | Task uses invalid check: 'UNKNOWN' is not a valid check type
                    'check':{'type':'HTTP'} | Task uses invalid check: Expecting 'http' to be set for HTTP check
                    'check':{'type':'HTTP','http':{'port':80,'path':'x'}} | Task uses invalid check: The path 'x' of HTTP check must start with '/'
                    'check':{'type':'COMMAND','command':{'command':{}}} | Task uses invalid check: Command check must contain 'shell command'
                    'check':{'type':'COMMAND','command':{'command':{'shell':false}}} | Task uses invalid check: Command check must contain 'executable path'
                    'check':{'type':'TCP','tcp':{'port':80},'timeout_seconds':-1} | Task uses invalid check: Expecting 'timeout_seconds' to be non-negative
                    'health_check':{'tcp':{'port':80}} | Task uses invalid health check: Expecting 'type' to be set
                    'health_check':{'type':'HTTP','http':{'port':80,'scheme':'ftp'}} | Task uses invalid health check: Unsupported HTTP health check scheme: 'ftp'
                    'health_check':{'type':'HTTP','http':{'port':80,'path':'x'}} | Task uses invalid health check: The path 'x' of HTTP health check must start with '/'
                    'health_check':{'type':'TCP'} | Task uses invalid health check: Expecting 'tcp' to be set for TCP health check
                    'limits':{'disk':{'value':2}} | Task has a limit for 'disk'. Limits are only supported for 'cpus' and 'mem'.
                    'limits':{'mem':{'value':2}} | Task has a limit for 'mem' but does not request any. Add 'mem' to its resources.
                    'limits':{'cpus':{'value':0.5}} | Task has a limit of 0.5 for 'cpus', which is less than its request of 1.0. Raise the limit or lower the request.
                    'limits':{'cpus':{'value':'NaN'}} | Task has a limit of NaN for 'cpus', which is less than its request of 1.0. Raise the limit or lower the request.
                    """)
    void shouldSayWhatIsWrongWithATask(String part, String sentence) {
        assertThatThrownBy(() -> read(part)).isInstanceOf(WireException.class).hasMessage(sentence);
    }

    private static TaskInfo read(String part) throws WireException {
        return read(part, "root");
    }

    private static TaskInfo read(String part, String user) throws WireException {
        return task(TASK.formatted(part), user);
    }

    private static TaskInfo task(String json, String user) throws WireException {
        return TaskMessages.read(new TaskId("t"), new AgentId("a"), parse(json), user, false);
    }

    private static Message parse(String json) throws WireException {
        var text = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return new WireCodec(WireLimits.DEFAULT)
                .decode(Encoding.JSON, text, Schema.mesosV1().message("TaskInfo"));
    }
}
