package io.moorage.cli.workload.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerfileTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            FROM a;EXPOSE 80                                                       | [80]
            from a;  expose 53/udp 8053/TCP 9000-9010                              | [8053, 9000]
            FROM a AS build;EXPOSE 3000;FROM b;COPY --from=build / /               | []
            FROM --platform=x a AS Base;EXPOSE 3000;FROM b;FROM base;EXPOSE 9      | [3000, 9]
            FROM a;ENV APP_PORT=3000 B="x y";EXPOSE ${APP_PORT}                    | [3000]
            FROM a;ARG PORT=5000;ENV PORT $PORT;EXPOSE $PORT                       | [5000]
            ARG P=81;FROM a;ARG P;EXPOSE $P ${Q:-82}                               | [81, 82]
            ARG P=81;FROM a;EXPOSE $P                                              | []
            FROM a;CMD ["uvicorn", "app:app", "--port", "8090"]                    | [8090]
            FROM a;ENV PORT=1;CMD gunicorn -b :8000 app:app                        | [8000]
            FROM a;ENV PORT=4000;CMD serve                                         | [4000]
            FROM a;# EXPOSE 1;RUN echo \\;# note;EXPOSE 2;EXPOSE \\;;  3           | [3]
            FROM a;COPY <<-"END" /f;EXPOSE 1;END;RUN echo $((1<<a));EXPOSE 2       | [2]
            FROM a;EXPOSE 0 70000 http                                             | []
            """)
    void shouldFindThePortsOfTheLastStage(String lines, String ports) {
        assertThat(Dockerfile.parse(lines.replace(';', '\n')).orElseThrow().ports())
                .hasToString(ports);
    }

    @Test
    void shouldTakeTheEscapeCharacterFromItsDirective() {
        var text = "# syntax=a\n# escape=`\nFROM a\nWORKDIR c:\\\nEXPOSE `\n4";

        assertThat(Dockerfile.parse(text).orElseThrow().ports()).containsExactly(4);
    }

    @Test
    void shouldFindVolumesInBothForms() {
        var text = "FROM a\nENV D=/var/db\nVOLUME [\"/a b\",\"/c\"]\nVOLUME $D";

        assertThat(Dockerfile.parse(text).orElseThrow().volumes()).containsExactly("/a b", "/c", "/var/db");
    }

    @Test
    void shouldLimitVariablesThatDouble() {
        var text = "FROM a\nENV A=1\n" + "ENV A=$A$A\n".repeat(200) + "EXPOSE 80";

        assertThat(Dockerfile.parse(text).orElseThrow().ports()).containsExactly(80);
    }

    @Test
    void shouldReturnOnlyValidPortsForAnyText() {
        var pieces = List.of(
                "\nFROM ",
                "\nEXPOSE ",
                "\nENV ",
                "\nARG ",
                "\nCMD ",
                "\n",
                " ",
                "=",
                "$",
                "{",
                "}",
                ":-",
                "\\",
                "\"",
                "<<",
                "a",
                "PORT",
                "8",
                "0",
                " AS ",
                "#",
                "[",
                ":");
        for (int seed = 0; seed < 2000; seed++) {
            var text = new Random(seed)
                    .ints(40, 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining("", "FROM a\n", ""));

            assertThat(Dockerfile.parse(text).orElseThrow().ports())
                    .as("seed %d", seed)
                    .allMatch(port -> port > 0 && port < 65_536);
        }
    }
}
