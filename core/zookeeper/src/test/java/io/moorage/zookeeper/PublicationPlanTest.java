package io.moorage.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicationPlanTest {
    /** The master leads cluster a in term 5. A node is a cluster and a term, with * if it is the master's own. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''            | true  | ''
            a5*           | false | ''
            a4            | true  | a4
            a4*           | true  | a4*
            a5            | true  | a5
            a5* a5*       | false | a5*
            a5* a4        | false | a4
            a6            | false | ''
            a5* a6        | false | a5*
            a4 a6         | false | ''
            mesos         | false | ''
            b1            | false | ''
            b9 a5*        | false | a5*
            a4 mesos      | false | a4
            a5* mesos b9  | false | ''
            """)
    void shouldReplaceOnlyOutdatedNodesOfItsCluster(String before, boolean create, String deleted) {
        var labels = before.isEmpty() ? new String[0] : before.split(" ", -1);
        var nodes = new ArrayList<MasterNode>();
        for (var label : labels) {
            var content = label.equals("mesos")
                    ? LocalZooKeeper.MESOS_NODE
                    : LocalZooKeeper.node(label.substring(0, 1), label.charAt(1) - '0', false, 1);
            nodes.add(new MasterNode(MasterNode.PREFIX + nodes.size(), content, label.endsWith("*")));
        }

        var plan = new PublicationPlan(nodes, PublishedMaster.parse(LocalZooKeeper.node("a", 5, false, 1)));

        assertThat(plan.create).isEqualTo(create);
        assertThat(plan.delete.stream().map(node -> labels[(int) node.sequence]).collect(Collectors.joining(" ")))
                .isEqualTo(deleted);
    }
}
