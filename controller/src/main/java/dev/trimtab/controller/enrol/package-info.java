/**
 * Enrols new vantages: a machine exchanges a single-use token for a certificate.
 *
 * <p>A single controller enrols at its gateway, because the API would need a second certificate and a second open port. A
 * token contains the fingerprint of the server's key: with only that of a CA, anybody with a certificate of this CA could
 * intercept it. Tokens are not in the store, because they are short-lived. The token gives the vote, because a copied {@code
 * publicKey} proves nothing more to the person who created it. The gateway sends renewed certificates over the open
 * connection, so agents need no second client with proxies and retries.
 */
@NullMarked
package dev.trimtab.controller.enrol;

import org.jspecify.annotations.NullMarked;
