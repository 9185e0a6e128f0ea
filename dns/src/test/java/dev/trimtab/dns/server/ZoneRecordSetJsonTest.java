package dev.trimtab.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other versions have stored these lines, and send them. Add lines for new content, and never change one. */
class ZoneRecordSetJsonTest {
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
}
