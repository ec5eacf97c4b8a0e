package io.moorage.service.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.HashMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishedAddressesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            []        | []           | not admitted to metrics; an operator can add 'monitoring_roles'
            ["watch"] | ["10.0.0.9"] | role 'watch', 10.0.0.9 may connect to metrics
            """)
    void shouldDescribeProtectionAndWhoMayScrape(String roles, String addresses, String line) {
        var discovery = """
                {"protection": {"metricsPorts": ["metrics"], "monitoringRoles": %s, "monitoringAddresses": %s}}""".formatted(roles, addresses);
        var fields = new HashMap<String, String>();

        PublishedAddresses.print(((Parsed.Document) JsonText.parse(discovery)).node(), false, fields::put);

        assertThat(fields).containsOnlyKeys("protected", "monitoring");
        assertThat(fields.get("monitoring")).startsWith(line);
    }
}
