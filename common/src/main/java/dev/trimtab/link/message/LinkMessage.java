package dev.trimtab.link.message;

/** Messages between an agent and a gateway: signed envelopes and the replies to them. */
public sealed interface LinkMessage {
    /**
     * A signed message of either side.
     *
     * @param id above 0 when a reply is expected
     * @param sealed created by {@link SignedMessage#seal}, which also contains the kind of message
     */
    @SuppressWarnings("ArrayRecordComponent") // read once, never compared
    record Envelope(long id, byte[] sealed) implements LinkMessage {}

    /** The controllers have stored the message. */
    record Acknowledged(long id) implements LinkMessage {}

    /**
     * The controllers have not stored the message.
     *
     * @param word reason as a metric label
     * @param sentence reason as a text for people
     */
    record Refused(long id, String word, String sentence) implements LinkMessage {}

    /**
     * A new certificate for the vantage's present key. Only gateways send it. Earlier agents ignore it.
     *
     * @param chain in PEM
     */
    record Renewed(String chain) implements LinkMessage {}
}
