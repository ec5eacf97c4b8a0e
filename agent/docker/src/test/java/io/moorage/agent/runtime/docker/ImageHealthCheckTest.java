package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageHealthCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"Healthcheck":{"Test":["CMD","a","b c"]}}                         | a,b c
            {"Healthcheck":{"Test":["CMD-SHELL","a b"]}}                       | /bin/sh,-c,a b
            {"Healthcheck":{"Test":["CMD-SHELL","a"]},"Shell":["bash","-ec"]} | bash,-ec,a
            {"Healthcheck":{"Test":["NONE"]}}                                  | /bin/sh,-c,: the HEALTHCHECK of the image
            {}                                                                 | /bin/sh,-c,: the HEALTHCHECK of the image
            """)
    void shouldRunTheCommandAsDockerDoes(String config, String argv) throws IOException {
        assertThat(ImageHealthCheck.command(new ObjectMapper().readTree(config)))
                .containsExactly(argv.split(",", -1));
    }
}
