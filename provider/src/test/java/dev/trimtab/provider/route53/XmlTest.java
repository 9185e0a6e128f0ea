package dev.trimtab.provider.route53;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.provider.aws.Xml;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class XmlTest {
    @Test
    void any_written_text_can_be_parsed_again() {
        Xml record =
                ZoneRecord.text("a&b.example.", 5, "<x> \"y\" & \r\n\t ä ]]> z").xml();

        assertThat(Xml.parse(record.written())).contains(record);
        assertThat(ZoneRecord.readAll(record.written()).get(0).values())
                .containsExactly("\"<x> \"y\" & \r\n\t ä ]]> z\"");
    }

    @Test
    void namespaces_white_space_and_attributes_are_ignored() {
        String pretty = """
                <?xml version="1.0"?>
                <!-- a comment -->
                <A xmlns="https://route53.amazonaws.com/doc/2013-04-01/" z="1">
                  <B><![CDATA[one & two]]></B>
                  <C/>
                </A>""";

        assertThat(Xml.parse(pretty)).contains(Xml.of("A", Xml.leaf("B", "one & two"), Xml.leaf("C", "")));
    }

    @Test
    void document_types_and_entities_are_refused() {
        for (String hostile : List.of(
                "<!DOCTYPE a [<!ENTITY x SYSTEM \"file:///etc/hostname\">]><a>&x;</a>",
                "<!DOCTYPE a SYSTEM \"http://127.0.0.1:1/a.dtd\"><a/>",
                "<a>&unknown;</a>",
                "<?run me?><a/>",
                "<a>" + "<b>".repeat(40) + "</b>".repeat(40) + "</a>",
                "<a>" + "<b/>".repeat(100_001) + "</a>",
                "<a></b>",
                "<a/><b/>",
                "",
                "{}",
                "<html><br></html>")) {
            assertThat(Xml.parse(hostile)).as("%.60s", hostile).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void mutated_documents_are_parsed_or_refused_without_an_exception() {
        String good = "<R><A>one</A><B><C>two &amp; three</C></B></R>";
        Random random = new Random(53);
        int read = 0;
        for (int i = 0; i < 20_000; i++) {
            StringBuilder mutated = new StringBuilder(good);
            for (int j = random.nextInt(4); j >= 0; j--) {
                mutated.setCharAt(random.nextInt(mutated.length()), (char) (random.nextInt(96) + 32));
            }
            read += Xml.parse(mutated.toString()).isPresent() ? 1 : 0;
        }
        assertThat(read).isBetween(1, 19_999);
    }
}
