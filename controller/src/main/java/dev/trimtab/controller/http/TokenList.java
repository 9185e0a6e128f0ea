package dev.trimtab.controller.http;

import dev.trimtab.core.name.Sha256;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * API tokens with names and roles, from a file with their hashes, one per line: {@code NAME ROLE SHA256 [UNTIL]
 * [names=…] [cdns=…]}. What several lines with the same name and hash allow adds up. The file is read again when it
 * changes. If it contains an error, new tokens are ignored and existing ones that it still lists stay valid. So a mistake neither locks out existing users nor keeps a removed token valid.
 */
final class TokenList {
    private static final Logger LOG = LoggerFactory.getLogger(TokenList.class);

    /** Enough for a large team and its machines. */
    private static final int LINES_MAX = 1_000;

    private final Path file;
    private String text = "";
    private List<Token> tokens = List.of();
    private String trouble = "";

    private record Token(String name, Caller.Grant grant, String hash, Instant until) {}

    TokenList(Path file) {
        this.file = file;
    }

    /** The problem with the file in one sentence; empty if there is none. */
    synchronized String trouble() {
        refresh();
        return trouble;
    }

    /** The owner of a token, and when its last line expires. */
    record Owner(Caller caller, Instant until) {}

    /**
     * The owner of a token. Hashes are compared in constant time.
     *
     * @param hash the token's hash, or the beginning of it that a session contains
     */
    synchronized Optional<Owner> of(String hash, Instant now) {
        refresh();
        List<Token> found = new ArrayList<>();
        for (Token known : tokens) {
            if (MessageDigest.isEqual(
                            known.hash().substring(0, hash.length()).getBytes(StandardCharsets.US_ASCII),
                            hash.getBytes(StandardCharsets.US_ASCII))
                    && now.isBefore(known.until())) {
                found.add(known);
            }
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String name = found.getLast().name();
        found.removeIf(one -> !one.name().equals(name));
        return Optional.of(new Owner(
                new Caller(name, found.stream().map(Token::grant).toList()),
                found.stream().map(Token::until).max(Instant::compareTo).orElseThrow()));
    }

    private void refresh() {
        String now;
        try {
            now = Files.readString(file, StandardCharsets.UTF_8);
        } catch (NoSuchFileException gone) {
            text = "";
            tokens = List.of();
            setTrouble("the list of API tokens " + file + " does not exist: its tokens are no longer valid");
            return;
        } catch (IOException unreadable) {
            setTrouble(
                    "the list of API tokens " + file + " cannot be read (" + FailureText.about(file, unreadable) + ")");
            return;
        }
        if (now.equals(text)) {
            return;
        }
        text = now;
        List<String> problems = new ArrayList<>();
        List<Token> read = read(now, problems);
        setTrouble(
                problems.isEmpty()
                        ? ""
                        : "the list of API tokens " + file + " has errors, so new tokens in it are ignored: "
                                + String.join("; ", problems));
        tokens = problems.isEmpty() ? read : ofKnownTokens(read, now);
    }

    /**
     * The rights of the tokens that were valid before, for a file with errors. Removed tokens become invalid, and new
     * limits apply. A token keeps its earlier rights only if one of its own lines has an error.
     */
    private List<Token> ofKnownTokens(List<Token> read, String text) {
        Set<String> known = tokens.stream().map(Token::hash).collect(Collectors.toSet());
        Set<String> correct = known.stream()
                .filter(hash ->
                        read.stream().filter(one -> one.hash().equals(hash)).count()
                                == text.lines()
                                        .filter(line -> line.contains(hash)
                                                && !line.strip().startsWith("#"))
                                        .count())
                .collect(Collectors.toSet());
        return Stream.concat(
                        read.stream().filter(one -> correct.contains(one.hash())),
                        tokens.stream().filter(one -> !correct.contains(one.hash())))
                .toList();
    }

    private void setTrouble(String sentence) {
        if (!sentence.equals(trouble) && !sentence.isEmpty()) {
            LOG.warn("{}", sentence);
        }
        trouble = sentence;
    }

    private static List<Token> read(String text, List<String> problems) {
        List<Token> read = new ArrayList<>();
        Map<String, String> hashes = new HashMap<>();
        int number = 0;
        for (String line : text.lines().limit(LINES_MAX + 1L).toList()) {
            number++;
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            List<String> words = List.of(line.strip().split("\\s+"));
            String[] part = words.stream().filter(word -> !word.contains("=")).toArray(String[]::new);
            Optional<ActionLimit> limit = ActionLimit.parse(
                    words.stream().filter(word -> word.contains("=")).toList());
            Optional<Caller.Role> role = part.length < 3 ? Optional.empty() : Caller.Role.of(part[1]);
            if (number > LINES_MAX
                    || part.length > 4
                    || role.isEmpty()
                    || limit.isEmpty()
                    || !part[0].matches("[A-Za-z0-9._@-]{1,64}")
                    || !part[2].matches("[0-9a-f]{64}")) {
                // Do not quote the line, because it may contain a token in plain text.
                problems.add("line " + number + " is not NAME ROLE SHA256 [UNTIL] [names=NAME,…] [cdns=CDN,…]"
                        + " (roles: viewer, operator, config-admin)");
            } else if (!hashes.computeIfAbsent(part[0], name -> part[2]).equals(part[2])) {
                problems.add("line " + number + " repeats the name " + part[0] + " with another hash");
            } else {
                until(part)
                        .ifPresentOrElse(
                                end -> read.add(
                                        new Token(part[0], new Caller.Grant(role.get(), limit.get()), part[2], end)),
                                () -> problems.add(
                                        "the expiry of " + part[0] + " must be a time such as 2027-01-31T00:00:00Z"));
            }
        }
        return read;
    }

    private static Optional<Instant> until(String[] part) {
        try {
            return Optional.of(part.length < 4 ? Instant.MAX : Instant.parse(part[3]));
        } catch (DateTimeException noTime) {
            return Optional.empty();
        }
    }

    static String sha256(String token) {
        return Sha256.hex(token);
    }
}
