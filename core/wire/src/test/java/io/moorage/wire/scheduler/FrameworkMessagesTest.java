package io.moorage.wire.scheduler;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.wire.Encoding;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameworkMessagesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    'roles':['a','b','a'] |  | 'FrameworkInfo.roles' contains 'a' more than once. Remove the duplicate.
                    'roles':['b','a'] | 'suppressed_roles':['c'] | Suppressed roles { c } must be a subset of the framework's roles { a, b }.
                    'roles':['a'] | 'offer_constraints':{'role_constraints':{'c':{}}} | 'offer_constraints' refers to role 'c', but the framework's roles are { a }.
                    'roles':['a'],'offer_filters':{'a':{'min_allocatable_resources':{'quantities':[{}]}}} |  | Invalid 'min_allocatable_resources': a set of quantities is empty. Add a quantity or remove the set.
                    """)
    void shouldSayWhatIsWrongWithRoles(String info, String beside, String sentence) {
        var json = "{'framework_info':{'user':'u','name':'n','capabilities':[{'type':'MULTI_ROLE'}],%s},%s}"
                .formatted(info, beside == null ? "'x':0" : beside)
                .replace('\'', '"');
        assertThatThrownBy(() -> {
                    var subscribe = new WireCodec(WireLimits.DEFAULT)
                            .decode(
                                    Encoding.JSON,
                                    json.getBytes(StandardCharsets.UTF_8),
                                    Schema.mesosV1().message("scheduler.Call.Subscribe"));
                    FrameworkMessages.suppressed(subscribe, FrameworkMessages.read(subscribe));
                })
                .hasMessage(sentence);
    }
}
