package io.moorage.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsersTest {
    @Test
    void shouldSplitAnAddressAsMesosDoes() {
        var address = ZooKeeperAddress.parse(" zk://ann:a@b:c,d@h1:2181,h2,[::1]:7/site/mesos/\n");

        assertThat(address.credentials()).contains("ann:a@b:c,d");
        assertThat(address.servers()).isEqualTo("h1:2181,h2,[::1]:7");
        assertThat(address.path()).isEqualTo("/site/mesos");
        assertThat(address).hasToString("zk://h1:2181,h2,[::1]:7/site/mesos");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            h:2181/mesos               | start with
            zk://ann:hidden@h:2181     | no path
            zk://h/                    | no path
            zk://ann:1/hidden@h/mesos  | password contains
            zk://hidden@h/mesos        | USER:PASSWORD
            zk://ann:hidden/mesos      | a server
            zk://h:0/mesos             | a server
            zk://h:65536/mesos         | a server
            zk://h,/mesos              | a server
            zk://h/a//b                | empty or relative
            zk://h/a/..                | empty or relative
            """)
    void shouldRejectAnAddressWithoutQuotingIt(String text, String cause) {
        assertThatThrownBy(() -> ZooKeeperAddress.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hidden");
    }

    @Test
    void shouldNeverShowAPassword() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            var text = "zk://ann:%shidden%s@h:1/mesos".formatted(noise(random), noise(random));
            String shown;
            try {
                shown = ZooKeeperAddress.parse(text).toString();
            } catch (IllegalArgumentException e) {
                shown = e.getMessage();
            }
            assertThat(shown).as(text).doesNotContain("hidden");
            assertThat(ZooKeeperAddress.redact("Invalid: '" + text + "'.")).isEqualTo("Invalid: 'zk://h:1/mesos'.");
        }
    }

    private static String noise(Random random) {
        var characters = "1a/@:,'[]%$\\";
        var text = new StringBuilder();
        random.ints(random.nextInt(4), 0, characters.length()).forEach(at -> text.append(characters.charAt(at)));
        return text.toString();
    }

    @Test
    void shouldRecognizeOnlyWellFormedNodesOfMoorage() {
        var node = LocalZooKeeper.node("1-2-3", 7, true, 5050);

        var master = PublishedMaster.parse(node).orElseThrow();
        assertThat(master.cluster()).isEqualTo("1-2-3");
        assertThat(master).hasToString("https://127.0.0.1:5050 (term 7)");
        assertThat(PublishedMaster.parse(node.replace("127.0.0.1", "::1")))
                .map(PublishedMaster::authority)
                .contains("[::1]:5050");
        assertThat(PublishedMaster.parse(LocalZooKeeper.MESOS_NODE)).isEmpty();
        assertThat(PublishedMaster.parse(node.replace("5050", "70000"))).isEmpty();
        assertThat(PublishedMaster.parse(node.replace("127.0.0.1", "a@b/c"))).isEmpty();
    }

    @Test
    void shouldCountTheSameNodesAsMesos() {
        assertThat(MasterNode.sequence("json.info_0000000012")).hasValue(12);
        assertThat(MasterNode.sequence("info_0000000003")).hasValue(3);
        assertThat(MasterNode.sequence("0000000004")).hasValue(4);
        assertThat(MasterNode.sequence("log_replicas")).isEmpty();
    }
}
