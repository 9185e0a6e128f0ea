package dev.trimtab.dns.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.result.FailureText;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A version of a name as JSON, for the disk and for other controllers. The fields of {@link Version} and {@link Content}
 * stand side by side. No byte may change, because all copies of a zone break ties by comparing these lines.
 */
public final class ZoneRecordSetJson {
    static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

    /** Format 1 has neither era nor revision. */
    private record Version(
            @JsonProperty("name") String name,
            @JsonProperty("era") long era,
            @JsonProperty("revision") long revision) {}

    /** A retired name has none. */
    private record Content(
            @JsonProperty("type") String type,

            @JsonProperty(value = "ttlSeconds", required = true)
            long ttlSeconds,

            @JsonProperty("mark") String mark,
            @JsonProperty(ANSWERS) List<Share> shares) {
        static Content of(RecordSet set) {
            List<Share> shares = set.answers().stream().map(Share::of).toList();
            return new Content(
                    set.type().name(), set.ttl().toSeconds(), set.mark().text(), shares);
        }

        RecordSet at(SteeredName name) {
            return new RecordSet(
                    name,
                    knownType(),
                    Duration.ofSeconds(ttlSeconds),
                    shares.stream().map(Share::answer).toList(),
                    OwnershipMark.parse(mark)
                            .orElseThrow(() -> new IllegalArgumentException("not a mark: " + quoted(mark))));
        }

        /** A name with a record type of a later version keeps its answers: without them, users would get none. */
        private RecordType knownType() {
            boolean addresses = shares.stream().anyMatch(share -> share.cname.isEmpty());
            return Arrays.stream(RecordType.values())
                    .filter(known -> known.name().equals(type))
                    .findFirst()
                    .orElse(addresses ? RecordType.ADDRESS : RecordType.CNAME);
        }
    }

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    private record Share(
            @JsonProperty("cdn") String cdn,

            @JsonProperty(value = "shareBp", required = true)
            int shareBp,

            @JsonProperty("cname") @JsonSetter(nulls = Nulls.AS_EMPTY)
            String cname,

            @JsonProperty("addresses") @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<String> addresses) {
        static Share of(WeightedAnswer one) {
            String cdn = one.cdn().value();
            return switch (one.answer()) {
                case Answer.Cname(HostName host) -> new Share(cdn, one.shareBp(), host.value(), List.of());
                case Answer.Addresses(List<InetAddress> all) ->
                    new Share(
                            cdn,
                            one.shareBp(),
                            "",
                            all.stream().map(InetAddress::getHostAddress).toList());
            };
        }

        WeightedAnswer answer() {
            Answer answer = cname.isEmpty()
                    ? new Answer.Addresses(
                            addresses.stream().map(Share::address).toList())
                    : new Answer.Cname(new HostName(cname));
            return new WeightedAnswer(new CdnId(cdn), answer, shareBp);
        }

        private static InetAddress address(String text) {
            return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(text))
                    .orElseThrow(() -> new IllegalArgumentException("not an address: " + quoted(text)));
        }
    }

    private static final String ANSWERS = "answers";

    private ZoneRecordSetJson() {}

    /** One line without a line break. */
    public static String line(ZoneRecordSet held) {
        return node(held).toString();
    }

    /** @throws IllegalArgumentException when the line is invalid; the message says why */
    public static ZoneRecordSet parse(String line) {
        try {
            return parse(JSON.readTree(line));
        } catch (JsonProcessingException notJson) {
            throw new IllegalArgumentException(oneLine(notJson), notJson);
        }
    }

    static JsonNode node(ZoneRecordSet held) {
        ObjectNode node = JSON.valueToTree(new Version(held.name().value(), held.era(), held.revision()));
        held.set().ifPresent(set -> node.setAll(JSON.<ObjectNode>valueToTree(Content.of(set))));
        return node;
    }

    static ZoneRecordSet parse(JsonNode node) {
        Version version = read(node, Version.class);
        SteeredName name = new SteeredName(version.name);
        Optional<RecordSet> set =
                node.has(ANSWERS) ? Optional.of(read(node, Content.class).at(name)) : Optional.empty();
        return new ZoneRecordSet(name, version.era, version.revision, set);
    }

    /** @throws IllegalArgumentException when the JSON is not such a record; the message names the field */
    static <T extends Record> T read(JsonNode node, Class<T> type) {
        if (!node.isObject()) {
            throw new IllegalArgumentException("not a JSON object");
        }
        try {
            return JSON.treeToValue(node, type);
        } catch (JsonMappingException wrong) {
            String field = wrong.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("."));
            throw new IllegalArgumentException("'" + field + "' is missing, or of another type", wrong);
        } catch (JsonProcessingException outOfRange) {
            throw new IllegalArgumentException(oneLine(outOfRange), outOfRange);
        }
    }

    /** With escapes, so that damaged text cannot break a line of the log. */
    static String quoted(String text) {
        return JSON.getNodeFactory().textNode(text).toString();
    }

    /** The first line of the exception's message. Jackson adds lines with the position. */
    static String oneLine(Exception exception) {
        return FailureText.of(exception).lines().findFirst().orElse("no reason given");
    }
}
