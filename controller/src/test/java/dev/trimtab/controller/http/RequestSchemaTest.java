package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests against the real contract. */
class RequestSchemaTest {
    private static final ApiContract CONTRACT = ApiContract.BUNDLED;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            extendPin     | {}                                        | ttl is required: a duration from 1s to 7d
            extendPin     | {"ttl":null}                              | ttl is required: a duration from 1s to 7d
            extendPin     | {"ttl":"0s"}                              | ttl must be a duration from 1s to 7d, was "0s"
            extendPin     | {"ttl":"169h"}                            | ttl must be a duration from 1s to 7d, was "169h"
            extendPin     | {"ttl":60}                                | ttl must be a duration from 1s to 7d
            extendPin     | {"ttl":"1h","a/b":null}                   | a~1b is unknown; expected one of ttl
            extendPin     | {"tll":"1h"}                              | 2 errors in the body
            approve       | {"digest":"0123456789abcdef\\n"}          | digest must be the plan's digest, 16 hex digits
            startFreeze   | {"reason":" "}                            | reason must be a text that says why
            startFreeze   | {"reason":"\\u3000"}                      | reason must be a text that says why
            startFreeze   | {"reason":"x","overrideRules":["a",null]} | overrideRules must be a list of at most 1000 strings
            startFreeze   | {"reason":"x","overrideRules":[1]}        | overrideRules must be a list of at most 1000 strings
            changeWeights | {"reason":"x","weights":{}}               | weights must be an object with a whole number for each CDN to change
            changeWeights | {"reason":"x","weights":{"a":-1}}         | weights/a must be a whole number from 0 to 2147483647
            changeWeights | {"reason":"x","weights":{"a":0.5}}        | weights/a must be a whole number from 0 to 2147483647
            changeWeights | {"reason":"x","weights":{"a":4294967297}} | weights/a must be a whole number from 0 to 2147483647
            changeWeights | {"reason":"x","weights":{"a":null}}       | weights/a must be a whole number from 0 to 2147483647
            enrol         | {"secret":["s3"],"tlsKey":"","signingKey":""} | secret must be a string
            """)
    void a_wrong_body_is_refused_with_what_to_send(String operation, String body, String detail) {
        assertThatThrownBy(() -> checked(operation, body).whole()).hasMessage(detail);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            extendPin   | {"ttl":"168h"}                              | {"ttl":"168h"}
            startFreeze | {"reason":"x","ttl":null,"scope":"Returns"} | {"reason":"x","scope":"returns"}
            look        | {"cdn":"west","of a later version":1}       | {"cdn":"west"}
            """)
    void a_function_gets_the_body_as_the_contract_spells_it(String operation, String body, String passed) {
        assertThat(checked(operation, body).whole()).isEqualTo(new JsonObject(passed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            names      | limit  | 1001      | limit must be a whole number from 1 to 1000
            events     | limit  | 0         | limit must be a whole number from 1 to 500
            events     | limit  | many      | limit must be a whole number from 1 to 500
            events     | wait   | 26s       | wait must be a duration from 0s to 25s
            events     | since  | yesterday | since must be a time such as 2026-01-31T09:30:00Z
            names      | state  | UN\u212ANOWN | state must be one of HEALTHY, DEGRADED, UNHEALTHY, UNKNOWN, ORIGIN_FAULT
            pins       | state  | over      | state must be one of active, waiting-for-leader, ended
            startDrain | dryRun | TRUE      | dryRun must be true or false
            """)
    void a_wrong_parameter_is_refused(String operation, String parameter, String value, String detail) {
        assertThatThrownBy(() ->
                        CONTRACT.operation(operation).query().get(parameter).requireParameter(parameter, value))
                .hasMessage(detail);
    }

    @Test
    void the_longest_wait_for_events_ends_before_the_request_does() {
        String tooLong = ApiServer.REQUEST_MILLIS_MAX / 1000 + "s";

        assertThatThrownBy(
                        () -> CONTRACT.operation("events").query().get("wait").requireParameter("wait", tooLong))
                .isInstanceOf(ApiProblem.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"type\":\"string\",\"maxLength\":3}",
                "{\"type\":\"number\"}",
                "{\"type\":\"object\",\"properties\":{\"a\":{\"type\":\"string\",\"format\":\"email\"}}}"
            })
    void a_rule_that_would_not_be_checked_stops_the_start(String schema) {
        assertThatThrownBy(() -> RequestSchema.of(new JsonObject(schema), CONTRACT.json()))
                .hasMessageContaining("cannot check");
    }

    private static RequestSchema.Checked checked(String operation, String body) {
        return CONTRACT.operation(operation).body().orElseThrow().body(new JsonObject(body));
    }
}
