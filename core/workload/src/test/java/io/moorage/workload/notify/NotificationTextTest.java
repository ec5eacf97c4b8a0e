package io.moorage.workload.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.workload.Turn;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.NotifySpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Properties of what users write: the field, and the text that reaches a chat. */
class NotificationTextTest {

    @Test
    void shouldKeepAnyCauseInsideItsCodeBlockWithoutMentions() {
        var pieces = List.of(
                "<!channel>", "<@U1>", "@here", "```", "`", "&", "<http://x|y>", "\n", "\u001b[2J", "x".repeat(400));
        for (int seed = 0; seed < 200; seed++) {
            var cause = new Random(seed)
                    .ints(8, 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            var body = new NotificationBody("cron", "a`@all", Role.DEFAULT)
                    .write(
                            new Turn(Instant.EPOCH, seed),
                            NotifySpec.Format.SLACK,
                            new Alert(NotifySpec.Event.FAILURE, "failed", cause, Optional.of(new TaskId("t.1"))));

            assertThat(((Parsed.Document) JsonText.parse(body))
                            .node()
                            .get("text")
                            .asText())
                    .as("seed %d", seed)
                    .matches("The cron workload `[^`]+` failed.\n```\n[^`]*moor logs t.1\n```")
                    .doesNotContainPattern("[<>\u001b]|@\\w|&(?!amp;|lt;|gt;)")
                    .hasSizeLessThan(2 * NotificationBody.CAUSE_LENGTH_MAX);
        }
    }

    @Test
    void shouldSendTeamsACardWithPlainText() {
        var body = new NotificationBody("cron", "a", Role.DEFAULT)
                .write(
                        new Turn(Instant.EPOCH, 1),
                        NotifySpec.Format.TEAMS,
                        new Alert(NotifySpec.Event.FAILURE, "failed", "[x](http://y)", Optional.empty()));

        var card = ((Parsed.Document) JsonText.parse(body)).node().at("/attachments/0");
        assertThat(card.get("contentType").asText()).isEqualTo("application/vnd.microsoft.card.adaptive");
        assertThat(card.get("content").findValuesAsText("type"))
                .containsExactly("AdaptiveCard", "RichTextBlock", "TextRun", "RichTextBlock", "TextRun");
        assertThat(card.findValuesAsText("text")).containsExactly("The cron workload 'a' failed.", "[x](http://y)");
    }

    @Test
    void shouldRejectAFieldOrReadBackWhatItWrites() {
        var values = Map.of(
                "url", List.of("'https://a.example/x?y'", "'http://u@a/'", "7", "null"),
                "secret", List.of("'hook'", "'../x'", "null", "null"),
                "format", List.of("'slack'", "'JSON'", "'xml'", "null"),
                "events", List.of("['waiting','Failure']", "[]", "null", "null"),
                "waitingSeconds", List.of("1", "600", "0", "null"));
        int accepted = 0;
        for (int seed = 0; seed < 1000; seed++) {
            var random = new Random(seed * 7919L);
            var text = values.keySet().stream()
                    .sorted()
                    .map(key -> "'%s':%s".formatted(key, values.get(key).get(random.nextInt(4))))
                    .collect(Collectors.joining(",", "{'notify':{", "}}"));
            var problems = new Problems(Dialect.NATIVE);
            var spec = NotifySpec.read(
                    new Cursor(((Parsed.Document) JsonText.parse(text.replace('\'', '"'))).node(), problems));
            if (problems.all().isEmpty()) {
                accepted++;
                var written = JsonText.object();
                spec.orElseThrow().write(written);
                assertThat(NotifySpec.read(new Cursor(written, new Problems(Dialect.MARATHON))))
                        .as(text)
                        .isEqualTo(spec);
            }
        }
        assertThat(accepted).isBetween(20, 200);
    }
}
