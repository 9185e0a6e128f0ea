package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.provider.server.PowerDnsServer;
import dev.trimtab.provider.server.RecursiveServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * A site with two edges at PowerDNS, watched by real agents, and an operator who reads only the first sentence of the status.
 * Each sentence on the way is compared with what resolvers and a browser get at that moment.
 */
final class SteeredSite implements AutoCloseable {
    static final String HOST = "www.pdns.example";
    static final String ZONE = "pdns.example.";
    static final String AS_CONFIGURED = "1 name as configured";
    private static final String NAME = HOST + ".";

    /** The TTL of the name, and the time until the agents have seen and reported what their resolvers answer after it. */
    private static final Duration LATELY = Duration.ofSeconds(10);

    /** Forty clients see a share of one half with this error at most, except once in a thousand times. */
    private static final double ABOUT = 0.27;

    /** How old the numbers of the status can be when resolvers cache the old answer. */
    private static final Duration JUST_NOW = Duration.ofSeconds(2);

    private static final Pattern ERRORS =
            Pattern.compile("(All|(?:Up to |About )?(\\d+) % of the) users of \\S+( still)? get errors"
                    + "(, the last ones until (\\S+) UTC)?[:,] .*");

    private static final Pattern REQUESTS =
            Pattern.compile("^edge-([ab]) fails about (\\d+) % of its requests for \\S++(?! from)");

    private static final Pattern FEW_NETWORKS =
            Pattern.compile("^edge-([ab]) fails (for about .*, those of|about .* for \\S+ from) ");

    /** Words with which a sentence says that users get errors. */
    private static final Pattern HARM =
            Pattern.compile("get (errors|no address|a page|the sorry page)|fails? (for )?about");

    /** Error of a measured share of failed requests. */
    private static final double FEW = 0.08;

    final Edge edgeA;
    final Edge edgeB;
    final PowerDnsServer pdns;
    /** The way to the API of PowerDNS. */
    final SwitchableRelay api;

    final SmallFleet fleet;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final HttpClient browser = HttpClient.newHttpClient();
    private final RecursiveServer resolver;
    private final CachingClients users;
    /** What users got lately, the newest last. */
    private final Deque<Seen> seen = new ArrayDeque<>();

    /** The controller whose status the operator reads. */
    private int controller;

    private final int controllers;
    private final int agents;
    private InetSocketAddress resolverOfLastAgent;

    private record Seen(long nanos, Collection<CachingClients.Cached> answers) {}

    /** Prepares a site without a controller and agents. */
    SteeredSite(Path folder, int agents) throws Exception {
        this(folder, 1, agents);
    }

    SteeredSite(Path folder, int controllers, int agents) throws Exception {
        this.controllers = controllers;
        this.agents = agents;
        edgeA = opened(new Edge());
        edgeB = opened(new Edge());
        pdns = opened(PowerDnsServer.start(ZONE));
        api = opened(new SwitchableRelay(
                new InetSocketAddress(pdns.api().getHost(), pdns.api().getPort())));
        resolver = opened(RecursiveServer.unbound(ZONE, pdns.address()));
        fleet = opened(new SmallFleet(folder, controllers, 0, agents, "-Xmx160m"));
        fleet.configuration().edges(edgeA.port(), edgeB.port());
        fleet.steerAt(pdns, URI.create("http://127.0.0.1:" + api.port()));
        resolverOfLastAgent = resolver.address();
        users = opened(new CachingClients(pdns.address(), NAME));
    }

    /** The operator reads the status of this controller from now on. */
    void read(int number) {
        controller = number;
    }

    /** Lets the last agent watch the answers of another resolver. */
    void lastAgentAsks(RecursiveServer other) {
        resolverOfLastAgent = other.address();
    }

    /** A site that works as configured. */
    static SteeredSite started(Path folder) throws Exception {
        SteeredSite site = new SteeredSite(folder, 2);
        try {
            site.start(AS_CONFIGURED + "; 2 of 2 agents report.");
            return site;
        } catch (Exception | AssertionError failed) {
            site.close();
            throw failed;
        }
    }

    /** @param words what the status says when everything runs */
    void start(String words) throws IOException {
        fleet.configure();
        for (int number = 0; number < controllers; number++) {
            fleet.start(number);
        }
        for (int agent = 0; agent < agents; agent++) {
            fleet.resolver(agent == agents - 1 ? resolverOfLastAgent : resolver.address());
            fleet.startAgent(agent);
        }
        fleet.await("an answer", () -> !answers().containsKey("none"));
        users.start();
        fleet.await("the answers of all users", () -> users.answers().size() == Sampler.SOURCES);
        expect(words);
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }

    /** Waits until the status says this. Every other sentence until then must be true, too, once the fault is noticed. */
    void expect(String words) {
        String before = sentence();
        String[] said = {before};
        boolean[] noticed = {before.contains(words)};
        try {
            fleet.await("the status to say: " + words, () -> {
                look();
                said[0] = sentence();
                noticed[0] |= !said[0].equals(before);
                if (noticed[0]) {
                    look();
                    compare(said[0]);
                }
                return said[0].contains(words);
            });
        } catch (ConditionTimeoutException never) {
            throw new AssertionError("The status does not say: " + words + "\nIt says: " + said[0], never);
        }
        // A few failed requests can be too few again when the command asks a second later.
        fleet.await(
                "the command to say: " + words,
                () -> fleet.status(controller).replace("%", " %").contains(words));
    }

    String sentence() {
        return fleet.json(controller, "/v1/overview").path("sentence").asText();
    }

    /** Compares a sentence with what users get now. */
    private void compare(String sentence) throws IOException, InterruptedException {
        Matcher errors = ERRORS.matcher(sentence);
        Matcher requests = REQUESTS.matcher(sentence);
        Matcher few = FEW_NETWORKS.matcher(sentence);
        if (HARM.matcher(sentence).find() && !sentence.contains("get no address") && edgeA.works() && edgeB.works()) {
            // A repair is noticed after some seconds.
            return;
        }
        if (errors.matches()) {
            double said = errors.group(2) == null ? 1 : Integer.parseInt(errors.group(2)) / 100.0;
            boolean leaving = errors.group(3) != null;
            long now = System.nanoTime();
            List<Double> got = new ArrayList<>();
            for (Seen moment : seen) {
                if (!leaving || now - moment.nanos() <= JUST_NOW.toNanos()) {
                    got.add(errors(moment.answers()));
                }
            }
            if (errors.group(5) != null) {
                compare(LocalTime.parse(errors.group(5)), sentence);
            }
            assertThat(said)
                    .as(() -> sentence + " Clients with errors by their last answers: " + got)
                    .isBetween(Collections.min(got) - ABOUT, Collections.max(got) + ABOUT);
        } else if (requests.find()) {
            double failing = failingRequests(requests.group(1));
            // Two failed probes in a row are needed before all requests count as failing.
            assertThat(failing == 1 ? 0 : Math.abs(failing - Integer.parseInt(requests.group(2)) / 100.0))
                    .as(() -> sentence + " Failing now: " + failing)
                    .isLessThan(FEW);
        } else if (few.find()) {
            assertThat(failingRequests(few.group(1))).as(sentence).isPositive();
        } else if (sentence.contains("may still get errors")) {
            // It is about an agent's resolver that ignores the TTL. Those of the other users have the new answer.
            assertThat(errors(seen.getLast().answers())).as(sentence).isZero();
        } else if (sentence.startsWith("Some users")) {
            double most = 0;
            for (Seen moment : seen) {
                most = Math.max(most, errors(moment.answers()));
            }
            assertThat(most).as(sentence).isPositive();
        } else if (sentence.contains("DNS sends no user there")) {
            assertThat(errors(seen.getLast().answers())).as(sentence).isLessThan(ABOUT);
            for (String target : answers().keySet()) {
                assertThat(status(target)).as(sentence).isEqualTo(200);
            }
        } else if (!sentence.startsWith("It is unknown") && !sentence.startsWith("The records of")) {
            assertThat(sentence)
                    .as("a sentence about errors that is not compared")
                    .doesNotContainPattern(HARM);
            assertThat(errors(seen.getLast().answers()))
                    .as(() -> "clients with errors: " + sentence)
                    .isZero();
            assertThat(page(resolver)).as(sentence).isEqualTo(200);
        }
    }

    /** Compares the time at which the last user should get another answer with what their resolvers have. */
    private void compare(LocalTime until, String sentence) throws IOException, InterruptedException {
        for (CachingClients.Cached one : seen.getLast().answers()) {
            if (status(one.target()) != 200) {
                assertThat(Duration.between(until, LocalTime.ofInstant(one.until(), ZoneOffset.UTC)))
                        .as(() -> sentence + " A resolver keeps " + one)
                        .isLessThan(JUST_NOW);
            }
        }
    }

    /** The problem that the first sentence is about. */
    JsonNode firstProblem() {
        return fleet.json(controller, "/v1/overview").path("activeProblems").path(0);
    }

    /** Runs the command that the first problem names, and returns its output. */
    String help() {
        JsonNode problem = firstProblem();
        String[] words = problem.path("command").asText().split(" ");
        assertThat(words[0]).as(problem.toString()).isEqualTo("trimtab");
        return trimtab(Arrays.copyOfRange(words, 1, words.length));
    }

    /** Runs a command. Until it has ended, resolvers may get the answers from before. */
    String trimtab(String... words) {
        Collection<CachingClients.Cached> before = users.answers();
        String output = fleet.trimtab(controller, words);
        seen.add(new Seen(System.nanoTime(), before));
        return output;
    }

    /** Sets the mode of the name. */
    void automation(String mode) throws IOException {
        fleet.configuration().automation(mode);
        fleet.configure();
        fleet.await(
                "mode " + mode,
                () -> fleet.json(controller, "/v1/names/" + HOST)
                        .path("automation")
                        .asText()
                        .equals(mode));
    }

    /** Changes record sets at the provider, as a person would: elements of PowerDNS's {@code rrsets}. */
    void edit(String... sets) {
        assertThat(pdns.call(
                                "PATCH",
                                "/api/v1/servers/localhost/zones/" + ZONE,
                                "{\"rrsets\":[" + String.join(",", sets) + "]}")
                        .statusCode())
                .isEqualTo(204);
    }

    /** A record set of the zone with one record; without content, its deletion. */
    static String records(String name, String type, String content) {
        return content.isEmpty()
                ? "{\"name\":\"%s\",\"type\":\"%s\",\"changetype\":\"DELETE\"}".formatted(name, type)
                : ("{\"name\":\"%s\",\"type\":\"%s\",\"ttl\":5,\"changetype\":\"REPLACE\","
                                + "\"records\":[{\"content\":\"%s\",\"disabled\":false}]}")
                        .formatted(name, type, content.replace("\"", "\\\""));
    }

    /** The answers that resolvers without a cache get, with the number of clients for each. */
    Map<String, Integer> answers() {
        return Sampler.answers(pdns.address(), NAME);
    }

    private void look() {
        long now = System.nanoTime();
        seen.removeIf(old -> now - old.nanos() > LATELY.toNanos());
        seen.add(new Seen(now, users.answers()));
    }

    /** Part of the users who get errors now with these answers. */
    private double errors(Collection<CachingClients.Cached> answers) throws IOException, InterruptedException {
        Map<String, Long> counted =
                answers.stream().collect(Collectors.groupingBy(CachingClients.Cached::target, Collectors.counting()));
        long errors = 0;
        for (Map.Entry<String, Long> answer : counted.entrySet()) {
            errors += status(answer.getKey()) == 200 ? 0 : answer.getValue();
        }
        return errors / (double) answers.size();
    }

    /** Part of a hundred requests that fail at the edge with this letter. */
    private double failingRequests(String edge) throws IOException, InterruptedException {
        int failed = 0;
        for (int i = 0; i < 100; i++) {
            failed += status(edge.equals("a") ? SmallFleet.EDGE_A : SmallFleet.EDGE_B) == 200 ? 0 : 1;
        }
        return failed / 100.0;
    }

    /** The HTTP status that a browser gets whose resolver has a cache. */
    int page(RecursiveServer from) throws IOException, InterruptedException {
        return status(answer(from));
    }

    static String answer(RecursiveServer from) throws IOException {
        Message answer = new SimpleResolver(from.address())
                .send(Message.newQuery(Record.newRecord(Name.fromString(NAME), Type.CNAME, DClass.IN)));
        return answer.getSection(Section.ANSWER).getFirst().rdataToString().replaceAll("\\.$", "");
    }

    private int status(String answer) throws IOException, InterruptedException {
        if (!answer.equals(SmallFleet.EDGE_A) && !answer.equals(SmallFleet.EDGE_B)) {
            return 0;
        }
        Edge edge = answer.equals(SmallFleet.EDGE_A) ? edgeA : edgeB;
        return browser.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + edge.port() + "/"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Override
    public void close() throws Exception {
        browser.shutdownNow();
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
