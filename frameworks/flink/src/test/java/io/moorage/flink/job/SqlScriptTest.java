package io.moorage.flink.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.flink.job.SqlScript.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SqlScriptTest {
    private static List<Statement> parse(String script) {
        return SqlScript.parse(script, Map.of("SECRET", "it's $1"));
    }

    @Test
    void shouldSplitOnlyOutsideQuotesAndComments() {
        assertThat(
                        parse(
                                "\uFEFF-- it's; a comment\r\nSET 'a' = 'b;''c';\r\n\r\n/* x;\n*/ insert /*+ H */ into `t;` SELECT 1 -- end"))
                .containsExactly(
                        new Statement(2, "SET 'a' = 'b;''c'"), new Statement(5, "insert /*+ H */ into `t;` SELECT 1"));
        assertThat(parse("SET 'a' = 'b;''c'").get(0).setting()).contains(Map.entry("a", "b;'c"));
    }

    @Test
    void shouldAcceptBothFormsOfAStatementSet() {
        for (var start : List.of("EXECUTE STATEMENT SET\nBEGIN", "begin statement set;")) {
            assertThat(parse(start + " INSERT INTO a SELECT CASE WHEN x THEN 1 END; INSERT INTO b SELECT 2; END;"))
                    .hasSize(2)
                    .allMatch(Statement::isInsert);
        }
    }

    @Test
    void shouldFindStatementsThatWouldStartAnotherJob() {
        assertThat(parse("select 1; WITH a AS (SELECT 1) SELECT 2; CREATE TABLE t WITH ('a'='b') AS SELECT 1"))
                .allMatch(Statement::isQuery);
        assertThat(parse("CREATE VIEW v AS SELECT 1; CREATE TABLE t (a INT, b AS a + 1); USE d"))
                .noneMatch(Statement::isQuery);
    }

    @Test
    void shouldKeepAVariableInsideItsQuotes() {
        assertThat(parse("SET 'p' = '${env.SECRET}' -- ${env.UNUSED}").get(0).setting())
                .contains(Map.entry("p", "it's $1"));
        assertThatThrownBy(() -> parse("\nSET 'p' = '${env.OTHER}'"))
                .hasMessageContaining("Line 2: the variable OTHER");
        assertThatThrownBy(() -> parse("\n\nSELECT 'a")).hasMessage("Line 3: the closing ' is missing.");
    }

    @Test
    void shouldReturnTheStatementsThatWereJoined() {
        var parts = List.of("a", " b", "';'", "'--'", "''", "`/*;`", "\"'\"", "\n1", "-1", "'\n'");
        var gaps = List.of(";", ";\n", " ;; ", "; -- ';\n", ";/* `; */");
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var expected = new ArrayList<String>();
            var script = new StringBuilder();
            for (int count = random.nextInt(5); count > 0; count--) {
                var text =
                        random.ints(6, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining("", "x", "y"));
                expected.add(text);
                script.append(text).append(gaps.get(random.nextInt(gaps.size())));
            }
            assertThat(parse(script.toString()).stream().map(Statement::text))
                    .as("seed %d", seed)
                    .isEqualTo(expected);
        }
    }

    @Test
    void shouldRejectAStatementInAnotherEncoding() {
        assertThat(parse("-- caf\uFFFD\nSELECT 1")).hasSize(1);
        assertThatThrownBy(() -> parse("SELECT 1;\nSELECT 'caf\uFFFD'"))
                .hasMessageStartingWith("Line 2: the statement is not valid UTF-8");
    }
}
