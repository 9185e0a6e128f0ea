package dev.trimtab.decisions.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.decisions.cases.CaseText;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AdapterMainTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    @Tag("slow")
    void the_adapter_answers_each_request_in_one_line() throws IOException, InterruptedException {
        ObjectNode request = JSON.valueToTree(CaseText.read("""
                settings fast
                region default 100%
                edge a weight=50
                edge b weight=50
                end 2m
                """).request());
        request.withArray("events").add(JSON.readTree("""
                {"t": 60, "do": "fail", "target": "a", "ratio": 1, "regions": ["default"]}
                """));
        ObjectNode invalid = request.deepCopy();
        invalid.withArray("configurations").insert(0, "nothing");

        List<String> answers = run(request.toString(), invalid.toString());

        JsonNode trace = JSON.readTree(answers.get(0));
        assertThat(trace.get("shares"))
                .map(JsonNode::toString)
                .containsExactly(
                        "[-550,\"dns1\",\"default\",{\"a\":5000,\"b\":5000}]",
                        "[60,\"dns1\",\"default\",{\"b\":10000}]");
        assertThat(trace.get("verdicts")).map(JsonNode::toString).contains("[60,\"default\",\"a\",\"UNHEALTHY\"]");
        assertThat(trace.get("refused")).isEmpty();
        assertThat(JSON.readTree(answers.get(1)).get("crash").asText()).contains("IllegalArgumentException");
        assertThat(answers).hasSize(2);
    }

    private static List<String> run(String... requests) throws IOException, InterruptedException {
        Process adapter = new ProcessBuilder("./adapter")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (Writer in = adapter.outputWriter()) {
            in.write(String.join("\n", requests) + "\n");
        }
        List<String> answers = adapter.inputReader().lines().toList();
        assertThat(adapter.waitFor()).isZero();
        return answers;
    }
}
