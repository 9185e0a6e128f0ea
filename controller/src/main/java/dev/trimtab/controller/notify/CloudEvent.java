package dev.trimtab.controller.notify;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import dev.trimtab.secret.SecretFile;
import dev.trimtab.sim.render.JsonOutput;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A notification as a CloudEvent 1.0 in structured JSON, signed according to Standard Webhooks. */
record CloudEvent(String id, String body) {
    private static final String ALGORITHM = "HmacSHA256";
    private static final String PREFIX = "whsec_";

    /** The minimum key length of Standard Webhooks. */
    private static final int KEY_BYTES_MIN = 24;

    private static final ObjectMapper JSON = new JsonOutput().mapper();

    record Envelope(
            @JsonProperty("specversion") String specVersion,
            @JsonProperty("id") String id,
            @JsonProperty("source") String source,
            @JsonProperty("type") String type,
            @JsonProperty("subject") String subject,
            @JsonProperty("time") Instant time,
            @JsonProperty("datacontenttype") String contentType,
            @JsonProperty("data") Data data) {}

    record Data(
            @JsonProperty("situation") String situation,
            @JsonProperty("subject") String subject,
            @JsonProperty("phase") String phase,
            @JsonProperty("severity") String severity,
            @JsonProperty("since") Instant since,
            @JsonProperty("names") int names,
            @JsonProperty("sentence") String sentence,
            @JsonProperty("runbook") String runbook,
            @JsonProperty("sequence") int sequence) {}

    static CloudEvent of(Notification notification, String installation, RunbookLinks runbooks) {
        Alert alert = notification.alert();
        Data data = new Data(
                alert.kind().word(),
                alert.subject(),
                notification.phase().word(),
                alert.severity().word(),
                alert.since(),
                alert.names(),
                alert.sentence(),
                runbooks.of(alert),
                notification.sequence());
        Envelope event = new Envelope(
                "1.0",
                notification.id(),
                "/trimtab/" + URLEncoder.encode(installation, StandardCharsets.UTF_8),
                "dev.trimtab." + data.situation() + "." + data.phase(),
                alert.key(),
                notification.at(),
                "application/json",
                data);
        return new CloudEvent(notification.id(), JSON.valueToTree(event).toString());
    }

    /** The headers with one signature per key, so that a key can be replaced without interruption. */
    Map<String, String> headers(List<byte[]> keys, Instant now) {
        String prefix = id + "." + now.getEpochSecond() + ".";
        return Map.of(
                "Content-Type",
                "application/cloudevents+json; charset=utf-8",
                "webhook-id",
                id,
                "webhook-timestamp",
                Long.toString(now.getEpochSecond()),
                "webhook-signature",
                keys.stream().map(key -> "v1," + signature(key, prefix)).collect(Collectors.joining(" ")));
    }

    private String signature(byte[] key, String prefix) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return Base64.getEncoder().encodeToString(mac.doFinal((prefix + body).getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, impossible);
        }
    }

    /** The keys from a file, or why they cannot be used. */
    sealed interface Keys {
        /** Hides the keys in the text form. */
        record Found(List<byte[]> keys) implements Keys {
            @Override
            public String toString() {
                return "Found[hidden]";
            }
        }

        record Unusable(String reason) implements Keys {}
    }

    /** Reads keys of the form {@code whsec_…}, one per line. */
    static Keys keys(SecretFile file) {
        return switch (file.readDocument()) {
            case Result.Failure(ApiFailure why) -> new Keys.Unusable(why.details());
            case Result.Success(ApiKey document) -> {
                String text = document.value();
                List<byte[]> keys = new ArrayList<>();
                text.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .forEach(line -> key(line).ifPresent(keys::add));
                yield keys.size()
                                == text.lines().filter(line -> !line.isBlank()).count()
                        ? new Keys.Found(keys)
                        : new Keys.Unusable("key file " + file.path() + " must contain one key per line: " + PREFIX
                                + " and at least " + KEY_BYTES_MIN + " bytes in Base64");
            }
        };
    }

    private static Optional<byte[]> key(String line) {
        try {
            byte[] key = Base64.getDecoder().decode(line.startsWith(PREFIX) ? line.substring(PREFIX.length()) : "");
            return key.length >= KEY_BYTES_MIN ? Optional.of(key) : Optional.empty();
        } catch (IllegalArgumentException noBase64) {
            return Optional.empty();
        }
    }
}
