package io.moorage.service.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerInfo;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.SecretSpec;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodReaderTest {
    private static final String POD = """
            {'id':'p','user':'web','secrets':{'s':{'source':'db'}},'environment':{'P':{'secret':'s'}},
             'networks':[{'mode':'container/bridge'}],'volumes':[{'name':'key','secret':'s'},{'name':'tmp'}],
             'scaling':{'instances':2},'executorResources':{'mem':40},
             'scheduling':{'backoff':{'backoff':2},'upgrade':{'minimumHealthCapacity':0.5},
                           'placement':{'constraints':[{'fieldName':'hostname','operator':'UNIQUE'}]}},
             'containers':[
              {'name':'a','image':{'id':'one'},'endpoints':[{'name':'x','containerPort':80,'protocol':['udp']}]},
              {'name':'b','image':{'id':'two','pullConfig':{'secret':'s'}},'resources':{'cpus':0.5},'resourceLimits':{'cpus':2},
               'exec':{'command':{'argv':['run','now']},'overrideEntrypoint':true},'artifacts':[{'uri':'/f','cache':true}],
               'endpoints':[{'name':'y','containerPort':81}],'healthCheck':{'http':{'endpoint':'y'}},
               'check':{'tcp':{'endpoint':'y'}},'volumeMounts':[{'name':'key','mountPath':'k'},{'name':'tmp','mountPath':'t'}]}]}""";

    @Test
    void shouldResolveWhatContainersInheritOrReferTo() {
        var pod = ((Result.Ok<AppDefinition>) PodReader.read(json(POD), Optional.empty())).value();
        var second = pod.tasks().get(1);
        assertThat(pod.spec().sizes()).isEqualTo(new Sizes(1.6, 296, 10));
        assertThat(pod.spec().constraints()).hasToString("[hostname UNIQUE]");
        assertThat(second.healthChecks().getFirst().portIndex()).contains(1);
        assertThat(second.spec().fetch().getFirst().cache()).isTrue();
        assertThat(second.spec().user()).contains("web");
        assertThat(second.spec().secrets())
                .isEqualTo(new SecretSpec(
                        Map.of("s", "db"), Map.of("P", "s"), Map.of("k", "s"), Optional.of("s"), Map.of()));
        assertThat(second.spec().command().arguments()).containsExactly("now");
        assertThat(second.spec().container().orElseThrow().parameters())
                .containsExactly(new ContainerInfo.Parameter("entrypoint", "run"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /containers/1/resources/cpus            | 'x'  | 400
            /containers/1/resourceLimits/cpus       | 0.1  | 422
            /containers/1/name                      | 'a'  | 422
            /containers/1/image/forcePull           | 1    | 400
            /containers/1/artifacts/0/uri           | 1    | 400
            /containers/1/healthCheck/http/endpoint | 'x'  | 422
            /containers/1/check/intervalSeconds     | -1   | 422
            /containers/1/volumeMounts/0/name       | 'no' | 422
            /environment/P                          | 1    | 400
            /scaling/instances                      | -1   | 422
            /scheduling/backoff/backoff             | -1   | 422
            /containers                             | []   | 422
            """)
    void shouldReportAnErrorAtTheFieldThatTheUserWrote(String pointer, String value, int status) {
        var pod = json(POD);
        int last = pointer.lastIndexOf('/');
        ((ObjectNode) pod.at(pointer.substring(0, last))).set(pointer.substring(last + 1), json(value));
        var refusal = ((Result.Refused<AppDefinition>) PodReader.read(pod, Optional.empty())).refusal();
        assertThat(refusal.kind().status()).isEqualTo(status);
        assertThat(refusal.details())
                .extracting(Refusal.Problem::path)
                .containsExactly(pointer.replaceAll("/(\\d)", "($1)"));
    }

    @Test
    void shouldRejectOrReadBackEveryMutatedPod() {
        var values = json("[null,0,-1,1.5,1e30,true,'',' ','a','../A',[],[1],[''],[{}],{},{'secret':1}]");
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var pod = json(POD);
            var fields = fields(pod).toList();
            fields.get(random.nextInt(fields.size())).setValue(values.get(random.nextInt(values.size())));
            if (PodReader.read(pod, Optional.empty()) instanceof Result.Ok<AppDefinition> ok) {
                assertThat(PodReader.read(json(AppWriter.write(ok.value()).toString()), Optional.empty()))
                        .as("seed %d", seed)
                        .isEqualTo(ok);
            }
        }
    }

    private static Stream<Map.Entry<String, JsonNode>> fields(JsonNode node) {
        return Stream.concat(node.propertyStream(), node.valueStream().flatMap(PodReaderTest::fields));
    }

    private static JsonNode json(String text) {
        return ((Parsed.Document) JsonText.parse(text.replace('\'', '"'))).node();
    }
}
