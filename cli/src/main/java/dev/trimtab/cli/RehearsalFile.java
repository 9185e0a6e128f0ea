package dev.trimtab.cli;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.provider.check.RehearsalReport;
import dev.trimtab.result.FailureText;
import dev.trimtab.sim.render.JsonOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Results of rehearsals in a form that users can publish. Of the text of a failed step, only the words of a fixed list
 * remain, also when they form a code such as {@code InvalidChangeBatch}, and HTTP status codes.
 */
final class RehearsalFile {
    /** What the file contains, for the user who will send it. */
    static final String CONTENTS =
            "It contains the type of the provider, Trimtab's version, the date, the type and TTL of the records, the"
                    + " time of each step, and of error messages only HTTP status codes and the words of a fixed list,"
                    + " such as \"zone\" and \"denied\". It contains no key, account, zone, host name or address. Read it"
                    + " before you send it";

    /** Takes the place of a word that was left out. */
    private static final String OMITTED = "…";

    private static final Pattern STATUS = Pattern.compile("[1-5]\\d\\d");

    /** Between the words of an error code such as {@code InvalidChangeBatch} or {@code PERMISSION_DENIED}. */
    private static final Pattern PARTS = Pattern.compile("_|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    /** Operations, grades, terms of DNS and of APIs, and what connects them. */
    private static final Set<String> VOCABULARY = Set.copyOf(List.of("""
            a an and any are as at be because been before but by can cannot could did do does for from had has have if in
            into is it its must no not of on only or other others same so still such than that the their then there these
            they this to too was were when which while with without would yet
            accept accepted add added allow allowed answer answered answers apply applied ask asked change changed changes
            check create created delete deleted deny denied exceed exceeded exceeds exist exists expect expected expire
            expired fail failed failure find found get give given gone list listed match matches missing move moved patch
            post present put query read refuse refused reject rejected remove removed replace replaced return returned
            returns retry send sent serve served stop stopped supported test tried try unsupported update updated wait
            wrong write writes written
            good problem unknown warning
            aaaa address alias apex authoritative caa class cname delegation dns dnssec domain ds host hosted label lua mx
            name names nameserver ns nxdomain nxrrset origin owner pool profile property ptr record records region regions
            resolver rr rrset rrsets serial server servers servfail set sets soa srv target targets ttl txt type types
            value values weight weighted weights yxdomain yxrrset zone zones badkey badsig badtime formerr notauth notimp
            notzone
            access account action api argument authentication authorization authorized authorised bad batch body busy call
            calls certificate client code comparison complete concurrent conflict connect connection contract count
            credential credentials data disabled duplicate enabled error errors exception feature field forbidden format
            gateway header http https id identity incomplete input internal invalid json key limit limits long many maximum
            message method minimum missing operation option options parameter parse path permission permissions permitted
            plan policy precondition prior provider quota rate reason request requests required resource response role
            scope security service session short signature size state status subscription syntax tcp throttled throttling
            time timeout tls token unauthenticated unauthorized unavailable unexpected unprocessable unrecognized user
            valid validation version
            accepted after already given late less more most ms nothing s second seconds up until
            """.strip().split("\\s+")));

    private final String version;
    private final LocalDate day;
    private final List<Report> reports = new ArrayList<>();

    /** Separate from {@link RehearsalReport}, so that a new field there is not published by accident. */
    record Report(
            @JsonProperty("provider") String provider,
            @JsonProperty("trimtab") String version,
            @JsonProperty("date") LocalDate date,
            @JsonProperty("passed") boolean passed,
            @JsonProperty("records") String records,
            @JsonProperty("ttlSeconds") long ttlSeconds,
            @JsonProperty("left") int left,
            @JsonProperty("steps") List<Step> steps) {}

    @JsonInclude(NON_ABSENT)
    record Step(
            @JsonProperty("step") RehearsalReport.Action action,
            @JsonProperty("grade") Grade grade,
            @JsonProperty("seconds") double seconds,
            @JsonProperty("found") Optional<String> found) {
        static Step of(RehearsalReport.Step step) {
            return new Step(
                    step.action(),
                    step.grade(),
                    step.took().toMillis() / 1000.0,
                    step.grade() == Grade.GOOD ? Optional.empty() : Optional.of(redacted(step.found())));
        }
    }

    RehearsalFile(String version, LocalDate day) {
        this.version = version;
        this.day = day;
    }

    void add(ProviderSpec provider, NameSpec name, RehearsalReport report) {
        reports.add(new Report(
                provider.type(),
                version,
                day,
                report.passed(),
                name.type().name().toLowerCase(Locale.ROOT),
                name.ttl().toSeconds(),
                report.left().size(),
                report.steps().stream().map(Step::of).toList()));
    }

    /** Creates or replaces the file. */
    void write(Path file) {
        try {
            Files.writeString(
                    file,
                    new JsonOutput().mapper().writerWithDefaultPrettyPrinter().writeValueAsString(reports) + "\n");
        } catch (IOException failed) {
            throw new CliFailure(ExitCode.ERROR, "the report cannot be written: " + FailureText.of(failed));
        }
    }

    /** Only what is known to be harmless stays, because a vendor's message can contain any name. */
    static String redacted(String text) {
        String[] words = text.strip().split("\\s+");
        return IntStream.range(0, words.length)
                .mapToObj(at -> isPublic(words[at], at == 0 ? "" : words[at - 1]) ? words[at] : OMITTED)
                .collect(Collectors.joining(" "))
                .replaceAll(OMITTED + "(?: " + OMITTED + ")+", OMITTED);
    }

    private static boolean isPublic(String text, String before) {
        String word = text.replaceFirst("[.,:;]$", "");
        return (before.equals("HTTP") && STATUS.matcher(word).matches())
                || Stream.of(PARTS.split(word, -1))
                        .allMatch(part -> VOCABULARY.contains(part.toLowerCase(Locale.ROOT)));
    }
}
