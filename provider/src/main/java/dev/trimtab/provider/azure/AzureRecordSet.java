package dev.trimtab.provider.azure;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.provider.adapter.Json;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One record set of Azure DNS. Its metadata contains the mark, so that both change together; other metadata is kept.
 *
 * @param type such as {@code CNAME}
 * @param etag required by the next write; empty when the record set does not exist yet
 * @param values host names and addresses in the service's form, sorted; for TXT the complete texts
 * @param source ID of the Azure resource whose addresses an alias answers; empty for other record sets
 */
record AzureRecordSet(
        @JsonProperty("type") String type,
        @JsonProperty("etag") String etag,
        @JsonProperty("ttl") long ttl,
        @JsonProperty("values") List<String> values,
        @JsonProperty("metadata") ObjectNode metadata,
        @JsonProperty("source") String source) {
    /** The metadata key of the mark. */
    static final String KEY = "trimtab";

    static AzureRecordSet absent(String type) {
        return new AzureRecordSet(type, "", 0, List.of(), Json.MAPPER.createObjectNode(), "");
    }

    /** Empty when the object is not a record set. */
    static Optional<AzureRecordSet> of(JsonNode answered) {
        JsonNode properties = answered.path("properties");
        String type = typeOf(answered);
        if (type.isEmpty()
                || answered.path("etag").asText().isEmpty()
                || !properties.path("TTL").isIntegralNumber()) {
            return Optional.empty();
        }
        List<String> values = values(type, properties).sorted().toList();
        ObjectNode metadata = properties.path("metadata") instanceof ObjectNode object
                ? object.deepCopy()
                : Json.MAPPER.createObjectNode();
        String source = properties.at("/targetResource/id").asText();
        return Optional.of(new AzureRecordSet(
                type, answered.path("etag").asText(), properties.path("TTL").asLong(), values, metadata, source));
    }

    /** The last part of a type such as {@code Microsoft.Network/dnszones/CNAME}. */
    static String typeOf(JsonNode answered) {
        String whole = answered.path("type").asText();
        return whole.substring(whole.lastIndexOf('/') + 1).toUpperCase(Locale.ROOT);
    }

    private static Stream<String> values(String type, JsonNode properties) {
        return switch (type) {
            case "CNAME" ->
                Stream.of(properties.at("/CNAMERecord/cname").asText()).filter(name -> !name.isEmpty());
            case "A" -> texts(properties.path("ARecords"), "ipv4Address");
            case "AAAA" -> texts(properties.path("AAAARecords"), "ipv6Address");
            case "TXT" ->
                ResourceGroup.objects(properties.path("TXTRecords"))
                        .map(record -> String.join("", Json.texts(record.path("value"))));
            default -> Stream.empty();
        };
    }

    private static Stream<String> texts(JsonNode records, String field) {
        return ResourceGroup.objects(records).map(record -> record.path(field).asText());
    }

    Optional<OwnershipMark> mark() {
        return OwnershipMark.parse(metadata.path(KEY).asText());
    }

    /** Whether it answers with the addresses of an Azure resource. */
    boolean alias() {
        return !source.isEmpty();
    }

    /** The same content with the ETag of the record set that it replaces. */
    AzureRecordSet replacing(AzureRecordSet present) {
        return new AzureRecordSet(type, present.etag, ttl, values, metadata, source);
    }

    /** A copy with these values and this mark. Other metadata is kept. */
    AzureRecordSet with(long newTtl, List<String> newValues, OwnershipMark mark) {
        ObjectNode kept = metadata.deepCopy().put(KEY, mark.text());
        return new AzureRecordSet(
                type, etag, newTtl, newValues.stream().sorted().toList(), kept, "");
    }

    /** The request body. Name servers do not answer an empty record set. */
    String body() {
        ObjectNode whole = Json.MAPPER.createObjectNode();
        ObjectNode properties = whole.putObject("properties").put("TTL", ttl);
        properties.set("metadata", metadata);
        if (alias()) {
            properties.putObject("targetResource").put("id", source);
            return whole.toString();
        }
        switch (type) {
            case "CNAME" -> properties.putObject("CNAMERecord").put("cname", values.get(0));
            case "A" -> put(properties.putArray("ARecords"), "ipv4Address");
            case "AAAA" -> put(properties.putArray("AAAARecords"), "ipv6Address");
            case "TXT" -> {
                ArrayNode records = properties.putArray("TXTRecords");
                values.forEach(value -> records.addObject().putArray("value").add(value));
            }
            default -> throw new IllegalStateException("no body for " + type);
        }
        return whole.toString();
    }

    private void put(ArrayNode records, String field) {
        values.forEach(value -> records.addObject().put(field, value));
    }

    // ---- as one line of a snapshot ----

    String line() {
        ObjectNode line = Json.MAPPER.valueToTree(this);
        return (alias() ? line : line.without("source")).toString();
    }

    static List<AzureRecordSet> readAll(String raw) {
        return raw.lines()
                .map(text -> {
                    ObjectNode line = Json.own(text);
                    line.putIfAbsent("source", line.textNode(""));
                    return Json.MAPPER.convertValue(line, AzureRecordSet.class);
                })
                .toList();
    }
}
