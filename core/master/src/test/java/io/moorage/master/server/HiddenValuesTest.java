package io.moorage.master.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.wire.HiddenVariables;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenValuesTest {
    /** Exactly the word VALUE must be hidden. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'apps':[{'env':{'A':'VALUE','B':{'secret':'s'}},'labels':{'env':'prod'},'cpus':0.1}]}\n",
                "{'containers':{'env':{'environment':{'A':'VALUE'}}}}",
                "[{'environmentVariables':[{'name':'A','value':'VALUE'},{'name':'B','secret':'s'}]}]",
                "{'environment':{'variables':[{'name':'A','value':'VALUE'}]}}",
                "{'parameters':[{'key':'env','value':'A=VALUE'},{'key':'label','value':'a=b'}]}",
                "{'options':['env=A=VALUE','init=true']}",
                "event: a\ndata: {'env':{'A':'VALUE'}}\r\n\r\n:\n{'env':{'A':'VALUE'}}\n",
                "{'$schema':'s','properties':{'env':{'type':'object'}}}",
                "{'proxy':{'login':'staff:ann:VALUE'},'image':{'login':'registry'}}",
                "{'labels':{'HAPROXY_0_AUTH':'staff:ann:VALUE','TOOL_AUTH':'none'}}",
                "text about 'env'"
            })
    void shouldHideOnlyTheValuesOfVariables(String body) {
        var json = body.replace('\'', '"');

        assertThat(new String(HiddenValues.in(json.getBytes(UTF_8)), UTF_8))
                .isEqualTo(json.replace("VALUE", HiddenVariables.PLACEHOLDER));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'definition':{'notify':'URL'}}",
                "{'notify':{'url':'URL','format':'slack'}}",
                "[{'webhook':{'url':'URL'},'labels':{'notify':'ann'}}]",
                "{'notify':{'secret':'hook'}}"
            })
    void shouldHideTheUrlsOfWebhooks(String body) {
        var json = body.replace('\'', '"');
        var sent = json.replace("URL", "https://chat.example.org/hooks/123").getBytes(UTF_8);

        assertThat(new String(HiddenValues.in(sent), UTF_8))
                .isEqualTo(json.replace("URL", HiddenVariables.PLACEHOLDER));
    }
}
