package dev.trimtab.controller.http;

import dev.trimtab.link.TlsFiles;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The API's address, tokens and certificate.
 *
 * @param bind the address to listen on; port 0 selects a free port
 * @param tokenFile the file with the one token that always exists
 * @param tokenRoles its roles, separated by commas
 * @param tokenList the file with hashes of further tokens, each with a name and a role
 * @param tls the certificate for HTTPS; without one the API uses plain HTTP
 */
public record ApiSettings(
        InetSocketAddress bind,
        Path tokenFile,
        String tokenRoles,
        Optional<Path> tokenList,
        Optional<TlsFiles.Settings> tls) {
    /** The words of all roles. */
    public static final List<String> ROLES =
            Arrays.stream(Caller.Role.values()).map(Caller.Role::word).toList();
}
