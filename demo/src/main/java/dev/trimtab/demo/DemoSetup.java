package dev.trimtab.demo;

import dev.trimtab.demo.Ports.FreePorts;
import dev.trimtab.file.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Everything that must exist before a process starts: certificates, keys, API token, ports and configuration.
 *
 * @param leaves the certificate of each simulated edge
 * @param gateway certificates between agents and controller
 * @param keys the signing key of each vantage
 * @param state the controller's state folder
 */
record DemoSetup(
        DemoFolder folder,
        Ports ports,
        SortedMap<String, DevelopmentCa.Leaf> leaves,
        GatewayCertificates gateway,
        SortedMap<String, SigningKey> keys,
        Path config,
        Path tokenFile,
        Path state) {
    static final String NAME = "www.steer.example.com.";
    static final String HOST = "www.example.com";
    static final List<String> STAND_INS = List.of("edge-a", "edge-b", "origin");
    static final List<String> VANTAGES = List.of("fra", "ams", "iad");

    private static final int TOKEN_BYTES = 24;

    DemoSetup {
        leaves = Collections.unmodifiableSortedMap(new TreeMap<>(leaves));
        keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
    }

    static DemoSetup make(DemoFolder folder, Path template, Instant now) throws IOException {
        SecureRandom random = new SecureRandom();
        Ports ports = Ports.choose(STAND_INS, new FreePorts(random));
        DevelopmentCa ca = DevelopmentCa.create(folder.path(), now);
        SortedMap<String, DevelopmentCa.Leaf> leaves = new TreeMap<>();
        for (String standIn : STAND_INS) {
            leaves.put(standIn, ca.leaf(standIn, HOST));
        }
        SortedMap<String, SigningKey> keys = new TreeMap<>();
        for (String vantage : VANTAGES) {
            keys.put(vantage, SigningKey.create(folder.file(vantage + ".key")));
        }
        Path config = folder.file("trimtab.yaml");
        Files.writeString(
                config, new ConfigTemplate(Files.readString(template)).fill(values(ports, ca.certificate(), keys)));
        Path tokenFile = folder.file("api-token");
        writeToken(tokenFile, random);
        GatewayCertificates gateway = GatewayCertificates.create(folder, VANTAGES, now);
        return new DemoSetup(folder, ports, leaves, gateway, keys, config, tokenFile, folder.folder("state"));
    }

    /** Creates a token for the API. */
    static void writeToken(Path file, SecureRandom random) throws IOException {
        byte[] token = new byte[TOKEN_BYTES];
        random.nextBytes(token);
        SmallFile.writeSecret(file, HexFormat.of().formatHex(token) + "\n");
    }

    /** The values of the template's placeholders. */
    static SortedMap<String, String> values(Ports ports, Path ca, SortedMap<String, SigningKey> keys) {
        SortedMap<String, String> values = new TreeMap<>();
        ports.serving().forEach((standIn, port) -> values.put(word(standIn) + "_PORT", Integer.toString(port)));
        keys.forEach((vantage, key) -> values.put(word(vantage) + "_KEY", key.publicKey()));
        values.put("CA_FILE", ca.toString());
        return values;
    }

    /** DNS targets by CDN, as in the configuration. */
    static SortedMap<String, String> targets() {
        SortedMap<String, String> targets = new TreeMap<>();
        STAND_INS.forEach(standIn -> targets.put(standIn, standIn + ".example.net"));
        return targets;
    }

    String token() throws IOException {
        return Files.readString(tokenFile).strip();
    }

    private static String word(String name) {
        return name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** A configuration with placeholders such as {@code @EDGE_A_PORT@} for values that are known only at run time. */
    record ConfigTemplate(String text) {
        private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z][A-Z0-9_]*)@");

        SortedSet<String> placeholders() {
            SortedSet<String> found = new TreeSet<>();
            Matcher matcher = PLACEHOLDER.matcher(text);
            while (matcher.find()) {
                found.add(matcher.group(1));
            }
            return found;
        }

        /** Replaces all placeholders. A missing or superfluous value is a bug in the demo. */
        String fill(SortedMap<String, String> values) {
            if (!placeholders().equals(new TreeSet<>(values.keySet()))) {
                throw new IllegalArgumentException(
                        "the template needs " + placeholders() + " but got " + values.keySet());
            }
            return PLACEHOLDER
                    .matcher(text)
                    .replaceAll(match -> Matcher.quoteReplacement(values.getOrDefault(match.group(1), "")));
        }
    }
}
