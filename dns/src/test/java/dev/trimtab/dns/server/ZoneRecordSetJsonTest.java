package dev.trimtab.dns.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Other versions have stored these lines, and send them. Add lines for new content, and never change one. */
class ZoneRecordSetJsonTest {
    private static final String ZONE = "steer.example.com.";
    private static final String LINE = """
        {"name":"www.steer.example.com.","era":0,"revision":0,"type":"CNAME","ttlSeconds":30,\
        "mark":"trimtab v=1 owner=0123456789abcdef gen=7.12","answers":[{"cdn":"a","shareBp":10000,"cname":"a.example.net"}]}""";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"""
        {"name":"www.steer.example.com.","era":9,"revision":9}""", """
        {"name":"www.steer.example.com.","era":0,"revision":4,"type":"CNAME","ttlSeconds":30,\
        "mark":"trimtab v=1 owner=0123456789abcdef gen=7.12",\
        "answers":[{"cdn":"a","shareBp":6000,"cname":"a.example.net"},{"cdn":"b","shareBp":4000,"cname":"b.example.net"}]}""", """
        {"name":"steer.example.com.","era":2,"revision":5,"type":"ADDRESS","ttlSeconds":60,\
        "mark":"trimtab v=1 owner=0123456789abcdef gen=7.13",\
        "answers":[{"cdn":"a","shareBp":10000,"addresses":["192.0.2.1","2001:db8:0:0:0:0:0:1"]}]}"""})
    void a_stored_line_keeps_its_bytes(String line) {
        assertThat(ZoneRecordSetJson.line(ZoneRecordSetJson.parse(line))).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "era":0,"revision":0, | ''
            "CNAME"               | "HTTPS"
            "ttlSeconds"          | "mood":{"calm":[null]},"ttlSeconds"
            "cdn"                 | "priority":1,"cdn"
            """)
    void lines_of_earlier_and_later_versions_keep_their_answers(String ours, String theirs) {
        assertThat(ZoneRecordSetJson.parse(LINE.replace(ours, theirs))).isEqualTo(ZoneRecordSetJson.parse(LINE));
    }

    /** None of them may be read as a retired name. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "name"                  | "x"                    | name
            "type"                  | "x"                    | type
            "ttlSeconds"            | "x"                    | ttlSeconds
            "mark"                  | "x"                    | mark
            "cdn"                   | "x"                    | cdn
            "shareBp"               | "x"                    | shareBp
            "cname"                 | "x"                    | address
            v=1                     | v=2                    | not a mark
            "answers":              | "answers":null,"x":    | answers
            "answers":              | "answers":[],"x":      | answers
            "answers":              | "answers":7,"x":       | answers
            "answers":[             | "answers":[null,       | is missing
            "cname":"a.example.net" | "addresses":["a.test"] | not an address
            "cname":"a.example.net" | "addresses":[null]     | address
            """)
    void a_damaged_line_is_refused_with_its_cause(String intact, String damaged, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ZoneRecordSetJson.parse(LINE.replace(intact, damaged)))
                .withMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "7", "{"})
    void a_line_that_is_no_object_is_refused(String line) {
        assertThatIllegalArgumentException().isThrownBy(() -> ZoneRecordSetJson.parse(line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\"lost\":true,"})
    void a_zone_file_keeps_its_bytes(String lost) throws IOException {
        String text = "{\"format\":2,\"zone\":\"steer.example.com.\",\"serial\":8," + lost + "\"sets\":[" + LINE + "]}";
        Path path = Files.writeString(folder.resolve("zone.json"), text);
        ZoneFile file = new ZoneFile(path, ZONE);

        ZoneData read = file.load();
        Files.delete(path);
        file.save(8, List.of(ZoneRecordSetJson.parse(LINE)));

        assertThat(read.serial()).isEqualTo(8);
        assertThat(read.held().values()).containsExactly(ZoneRecordSetJson.parse(LINE));
        assertThat(path).hasContent(text);
    }

    @Test
    void a_zone_file_without_its_names_is_not_an_empty_zone() throws IOException {
        for (String rest :
                List.of("\"serial\":8", "\"serial\":8,\"sets\":null", "\"serial\":8,\"sets\":[null]", "\"sets\":[]")) {
            Path path = Files.writeString(
                    folder.resolve("zone.json"), "{\"format\":2,\"zone\":\"steer.example.com.\"," + rest + "}");

            assertThat(new ZoneFile(path, ZONE).load().memory()).as(rest).isEqualTo(ZoneData.Memory.LOST);
        }
    }
}
