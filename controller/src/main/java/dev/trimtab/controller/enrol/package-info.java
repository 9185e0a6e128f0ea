/**
 * Enrols new vantages: a machine exchanges a single-use token for a certificate.
 *
 * <p>A single controller enrols at its gateway, because the API would need a second certificate and a second open port.
 * A token contains the fingerprint of the server's key: with only that of a CA, anybody with a certificate of this CA
 * could intercept the connection. Tokens are not in the store, because they are short-lived. A machine that enrols gets
 * the vote at once: if the creator of the token had to copy its {@code publicKey}, that would prove nothing more. The
 * gateway sends renewed certificates over the open connection, so agents need no second client with proxies and
 * retries.
 */
@NullMarked
package dev.trimtab.controller.enrol;

import org.jspecify.annotations.NullMarked;
