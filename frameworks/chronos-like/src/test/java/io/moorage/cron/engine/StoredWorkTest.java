package io.moorage.cron.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cron.model.BatchWork;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The records of schedules that release 0.5 stored. */
class StoredWorkTest {
    /** A count that was quoted or out of range was stored as text, and ran as one index. */
    @Test
    void shouldKeepTheSingleIndexOfAStoredJobOrStep() {
        assertThat(work("'kind':'job','command':'x','array':'250000'")
                        .at("/array")
                        .asText())
                .isEqualTo("250000-250000");
        assertThat(work("'kind':'workflow','steps':{'s':{'command':'x','array':'0'}}")
                        .at("/steps/s/array")
                        .asText())
                .isEqualTo("0-0");
        assertThat(work("'kind':'job','command':'x','array':3").at("/array").intValue())
                .isEqualTo(3);
    }

    /** Release 0.5 admitted only the jobs that it launched itself. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'retries':2,'priority':1         | true
            'ports':1                        | false
            'array':2                        | false
            'retries':{'disrupted':false}    | false
            """)
    void shouldCheckEachRunOfWorkThatWasNotAdmitted(String fields, boolean admitted) {
        assertThat(read("'kind':'job','command':'x'," + fields).admitted()).isEqualTo(admitted);
    }

    @Test
    void shouldReadTheRecordOfASingleTaskAsItsFile() {
        var stored = """
                'kind':'job','command':'x','image':{'name':'i','pull':'missing','privileged':false},'cpus':1.0,'mem':'1GiB',
                'env':{},'network':'own','timeout':'1m','backoff':'0s','lostAfter':'10m','priority':0,
                'retries':{'count':2,'timedOut':true,'lost':false,'disrupted':true}""";

        assertThat(work(stored))
                .isEqualTo(work(
                        "'kind':'job','command':'x','image':'i','cpus':1,'mem':'1024MiB','timeout':'60s','retries':2"));
    }

    private static JsonNode work(String fields) {
        return read(fields).definition();
    }

    private static BatchWork read(String fields) {
        var record = "{'definition':{'moorage':1,'id':'a','schedule':'@daily',%s}}".formatted(fields);
        var json = ((Parsed.Document) JsonText.parse(record.replace('\'', '"'))).node();
        return StateCodec.readJob(json).batchWork().orElseThrow();
    }
}
