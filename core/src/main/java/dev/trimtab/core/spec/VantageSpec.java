package dev.trimtab.core.spec;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.VantageId;
import java.util.Optional;

/**
 * A configured vantage.
 *
 * @param publicKey its Ed25519 key, X.509 SubjectPublicKeyInfo in Base64. Without it, reports are refused unless the
 *     controller has the key from another source
 */
@JsonPropertyOrder({"vantage", "network"})
public record VantageSpec(
        @JsonProperty("vantage") VantageId id,
        @JsonProperty("region") RegionId region,
        @JsonProperty("network") Network network,
        Optional<String> publicKey) {}
