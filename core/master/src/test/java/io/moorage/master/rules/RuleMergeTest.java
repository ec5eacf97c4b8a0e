package io.moorage.master.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.RuleFile;
import io.moorage.master.identity.LaunchPolicyReader;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleMergeTest {
    private static final String PROTECTED = RuleContent.PROTECT_SERVICES.text();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'protect_services':{'ingress_roles':['a']}} | {'protect_services':{}} | {'protect_services':{'ingress_roles':['a']}}
            {'protect_services':{},'image_users':['*']}  | {'protect_services':false} | {'protect_services':false}
            {'roles':{'a':{'exec':false}}}  | {'roles':{'a':{'users':['x']}}} | {'roles':{'a':{'exec':false,'users':['x']}}}
            {'roles':{'a':{},'b':{}}}       | {'roles':{'a':false}}           | {'roles':{'b':{}}}
            {'default':{'exec':true}}       | {'default':{'exec':false}}      | {'default':{'exec':false}}
            {'default':{'users':['x']}}     | {'default':{'users':['y']}}     | {'default':{'users':['y']}}
            {'default':{'users':['x']}}     | {'default':{'unrestricted':true}} | {'default':{'unrestricted':true}}
            {'default':{'unrestricted':true}} | {'default':{'users':['x']}}   | {'default':{'users':['x']}}
            """)
    void shouldChangeOnlyWhatTheFileNames(String current, String partial, String expected) {
        var merge = RuleMerge.of(RuleKind.LAUNCH_POLICY, json(current), json(partial));

        assertThat(new JsonObject(merge.content().text())).isEqualTo(new JsonObject(json(expected)));
    }

    @Test
    void shouldKeepAclsRestrictive() {
        var merge = RuleMerge.of(RuleKind.ACLS, json("{'permissive':false}"), json("{'run_tasks':[]}"));

        assertThat(new JsonObject(merge.content().text()).getBoolean("permissive"))
                .isFalse();
        assertThat(merge.kept()).containsExactly("permissive");
    }

    @Test
    void shouldReportErrorsByTheLinesOfThePartialFile() {
        assertThatThrownBy(() -> RuleMerge.of(RuleKind.LAUNCH_POLICY, PROTECTED, json("{\n'protect_service':false}")))
                .hasMessageContainingAll("Line 2", "unknown key");
        assertThatThrownBy(() -> RuleMerge.of(RuleKind.LAUNCH_POLICY, PROTECTED, json("{'protect_services':null}")))
                .hasMessageContainingAll("Line 1", "or false");
        assertThatThrownBy(() -> RuleMerge.of(
                        RuleKind.LAUNCH_POLICY,
                        json("{'id_prefixes':{'a':['x']}}"),
                        json("{'id_prefixes':{'b':['x']}}")))
                .hasMessageContainingAll("Together with the rules in force", "overlaps");
    }

    @Test
    void shouldKeepTheProtectionThatAFlagFileOmits() {
        var stored = new ClusterRules(
                1,
                Map.of("launchPolicy", new RuleFile(Blob.utf8(PROTECTED), "applied", "ops", Instant.EPOCH)),
                Optional.empty());
        var off = flag("{'protect_services':false}");

        assertThat(RuleMerge.keepingProtection(flag("{}"), stored).text()).contains("protect_services", "image_users");
        assertThat(RuleMerge.keepingProtection(off, stored)).isEqualTo(off);
    }

    @Test
    void shouldKeepAProxysAddressWhenTheOperatorListsOthers() {
        var current = LaunchPolicyEdits.admitIngress(PROTECTED, "10.0.0.5").orElseThrow();
        var stored = new ClusterRules(
                1,
                Map.of("launchPolicy", new RuleFile(Blob.utf8(current), "applied", "ops", Instant.EPOCH)),
                Optional.empty());
        var list = flag("{'protect_services':{'ingress_addresses':['10.0.0.20']}}");

        for (var changed : List.of(
                RuleMerge.of(RuleKind.LAUNCH_POLICY, current, list.text()).content(),
                RuleMerge.keepingProtection(list, stored))) {
            assertThat(LaunchPolicyReader.read(changed.text())
                            .serviceProtection()
                            .orElseThrow()
                            .ingressAddresses())
                    .containsExactly("10.0.0.20", "10.0.0.5");
        }
    }

    @Test
    void shouldDecideTheProtectionOnlyOnce() {
        var decided =
                RuleMerge.decidingProtection(json("{'roles':{'a':{}}}"), true).orElseThrow();

        assertThat(new JsonObject(decided.text()))
                .isEqualTo(new JsonObject(json("{'roles':{'a':{}},'protect_services':{},'image_users':['*']}")));
        assertThat(RuleMerge.decidingProtection(decided.text(), false)).isEmpty();
        assertThat(RuleMerge.decidingProtection(RuleContent.OPEN_SERVICES.text(), true))
                .isEmpty();
    }

    private static RuleContent flag(String text) {
        return RuleContent.parse(RuleKind.LAUNCH_POLICY, json(text), Optional.empty());
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
