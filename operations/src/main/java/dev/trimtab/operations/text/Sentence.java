package dev.trimtab.operations.text;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Every sentence about a problem that operators read, in status, explanations, alerts and notifications. A message says what
 * users get now and why, then what keeps it so, then what helps. Its first sentence is sufficient to do the right thing. Words
 * in braces are filled in, some with another entry. Sentences have no full stop, because they are joined. Braces that touch the
 * word before them are empty, or bring their own separator.
 *
 * <p>For example, {@code BLOCKED} with {@code ERRORS}, {@code FAILED} and {@code PIN}: "All users of www get errors: alpha has
 * failed since 14:02 (timeout), and a pin keeps them there".
 */
public enum Sentence {
    // ---- 1. The {fault} of a CDN ----
    FAILS("{cdn} fails{cause}"),
    FAILED("{cdn} {has} failed since {since} ({cause})"),
    RECOVERING("{cdn} failed at {since} and is not reliable yet"),
    RECOVERED("{cdn} works again since {since}"),

    // ---- 2. What {users} get ----
    ERRORS("{users} get errors{growth}: {fault}"),
    GROWTH(", and {share} from {until} on"),
    STILL_ERRORS("{users} still get errors{until}: {fault}"),
    LAST_ONES(", the last ones until {until}"),
    ERRORS_CACHED("{users} may still get errors: {fault}, and the resolvers of {vantages} still answer it"),
    ESTIMATE("{about} {part} of the users of {names}"),
    SORRY_PAGE("{users} get the sorry page of {cdn} (outage since {since}){growth}"),
    OTHER_CONTENT(
            "{users} get a page that the probe rejects since {since}, and {blocker}: check the page and the probe"),
    REQUESTS("{cdn} {fails} about {part} of {its} requests for {names}{cause}"),
    REQUESTS_SINCE("{requests} since {since} ({cause})"),
    ERRORS_IN_PART("{requests}; fewer fail at {others}"),
    ERRORS_IN_FEW_NETWORKS("{cdn} fails for about {part} of its users of {names}, those of {networks}{cause}"),
    FROM_NETWORKS("{names} from {networks}"),
    OVERLOADED("{cdn} is overloaded for {names}: {load}, above the {limit}"),

    // ---- 3. The {blocker} that keeps them there ----
    BLOCKED("{errors}, and {blocker}"),
    FREEZE("an operator has stopped all changes"),
    APPROVAL("the move waits for your approval"),
    OBSERVE("mode observe keeps them there"),
    DRAIN("the CDN that works is drained"),
    PIN("a pin keeps them there"),
    RULE("a safety rule keeps them there"),
    CAPACITY("the CDNs that work are full"),
    NO_QUORUM("too few networks agree on other CDNs"),
    NO_LEADER("no controller leads"),
    PROVIDER("the DNS provider still answers the old records"),
    NO_PROVEN_DESTINATION("no other CDN is proven better"),
    NOTHING_HEALTHY("no other CDN works"),
    NOTHING_BETTER("no other CDN does better"),
    PARTLY_MOVED("DNS has moved only some users"),

    // ---- 4. More about the blocker ----
    WOULD_MOVE("Would move to {shares}"),
    HELD_BY_PERSON("Held by a person: {hold}"),
    HELD_BY_INTERVENTION("Held by {what} {id} of {actor} ({reason})"),
    HELD_BY_RULE("Held by safety rule {rule}: {reason}"),
    PLAN_WAITS("A plan for {names} waits for approval{reason}"),
    THESE_USERS("these users"),
    NOTHING_WRITTEN("Nothing is written: {reason}"),
    OBSERVED("Mode observe writes only what operators request"),
    NOT_OURS("The records are not Trimtab's{reason}"),
    DRAINED("{cdn} is healthy, but drained by {actor} ({reason})"),
    FULL("{cdn} cannot take more users{reason}"),
    UNPROVEN("Nothing proves that {cdn} would do better"),
    MOVED_IN_VAIN("{cdn} failed after taking the users of {source}, whose probe may be wrong"),
    BEHIND_GATE("{cdn}'s gate may block its probes: {state}"),
    ALL_FAIL("Check what they share: {suspects}"),
    CHECK_CERTIFICATES("the certificates, or the agents' CA certificates and clocks"),
    CHECK_RESOLVERS("the DNS names, or the agents' resolvers"),
    CHECK_ORIGIN("the origin, or the probe"),

    // ---- 5. Users are moved, and return ----
    FEW_NETWORKS_FAIL("Other networks get answers, so DNS stays unchanged"),
    MOVES_BY_ITSELF("Trimtab may move users itself, which can take half an hour"),
    BEING_MOVED("Trimtab is still changing DNS"),
    OLD_ANSWERS("DNS has changed, but their resolvers cache the old answer"),
    RESCUED("No user of {names} gets errors: {fault}; DNS sends no users there"),
    LEFT("{fault}; DNS sends no user of {names} there"),
    REDUCED("{cdn} gets fewer users of {names} since {since}, because requests failed there"),
    THEY_GET("They get {shares}"),
    RETURN_AT("Users return from {returns} on, if it stays healthy"),
    RETURN_AFTER("Users return after {holdDown} without failures"),
    RETURN_IN_STEPS("Users return in steps once it is healthy"),
    RETURN_HELD("Users do not return before {what} {id} of {actor} ends"),

    // ---- 6. A CDN is not ready for users ----
    NOT_HEALTHY("{cdn} is {state} for {names}{cause}"),
    STANDBY_FAILS("{cdn} fails for {names}{cause}. DNS sends no user there, even in a failover"),
    ANSWERS_PROBES_AGAIN("{cdn} has failed for {names}{cause}, but answers again and gets users"),
    REFUSED("{cdn} answers, but users of {names} may not get the page{cause}"),
    SORRY_PAGE_FAILS("{vantage} cannot reach {cdn}'s sorry page for {host} ({cause})"),
    CERTIFICATE_ENDS("{cdn}'s certificate for {host} ends {in}, on {day}"),
    OTHER_PAGE("{cdn} serves {page} for {host}, {other} serves {expected}"),
    CONFIGURED_SHARES("Users get the configured shares"),
    OTHER_SHARES("Users get {shares}"),

    // ---- 7. Trimtab cannot see ----
    UNCERTAIN("It is unknown whether {cdn} works for {names}: {reason}"),
    ANY_CDN("any CDN"),
    NOT_PROBED("No agent can probe {target}{more}: {reason}. Trimtab would miss its failure"),
    NO_REPORTS("No agent's reports can be used: {networks}{reason}"),
    QUORUM_LOST("Too few networks report on {names}: {reason}"),
    QUORUM_LOST_AND_FAILS(
            "Users of {names} may get errors: {cdn} seems to fail, but too few networks report: {reason}"),
    VANTAGE_IGNORED("Agent {vantage} is ignored since {since}: {reason}"),
    SIGNALS_UNKNOWN("Returns may wait, because {signals} is unknown: {reason}"),

    // ---- 8. A DNS provider fails ----
    NO_ADDRESS("Users of {names} may get no address: {reason}"),
    NOT_ON_SERVERS("name servers of provider {provider} lack the records{reason}"),
    NOT_FOUND("the resolvers of {vantages} do not find the records"),
    CHECK_DELEGATION(
            "Provider {provider} holds them. If the name is in use, check its zone's delegation, signatures and domain"),
    NOT_SERVED("Name servers of provider {provider} do not answer as planned for {names}{reason}"),
    NOT_ACCEPTED("Provider {provider} has not confirmed the newest plan for {names}{reason}"),
    RECORDS_UNREAD("The records of {names} at provider {provider} cannot be read{reason}"),
    NOT_WRITABLE("Trimtab cannot move users at provider {provider}{reason}"),
    TRIES_AGAIN("Trimtab tries again"),
    TEST_WRITES_FAIL("Test writes to provider {provider} fail, so a failover {may} not work there: {history}"),
    STEERED_WRITES_FAIL("Provider {provider} refuses the records that steer users: {history}"),
    PLANS_ARE_SENT("Plans are still sent"),
    PLANS_WAIT("Plans wait until {successes} test writes in a row succeed"),
    ONLY_FAILOVERS("Failovers are written; other changes wait"),
    AT_PROVIDER("Provider {provider}{names}: {reason}"),

    // ---- 9. Somebody else changes DNS ----
    CHANGED("Somebody changed the records of {names} at provider {provider}{reason}"),
    // A {reason} of CHANGED.
    RESTORED(" at {since}, and Trimtab restored them"),
    CHANGE_IS_CACHED("Resolvers may keep the changed answer until {until}"),
    FOREIGN("Trimtab does not steer {names} at provider {provider}{reason}"),
    OF_OTHERS("the records are not Trimtab's"),
    RELEASED("the name is released"),
    NEWEST_PLAN_WAITS("The newest plan waits"),

    // ---- 10. The controller cannot steer ----
    NO_FAILOVER("DNS keeps its last answers, and no failover happens"),
    LEADERLESS("{consequence}: no controller leads ({leader})"),
    LOOP_BUSY("Trimtab is overloaded"),
    LOOP_STOPPED("This controller's control loop stopped {seconds} s ago"),
    NO_CONTROLLER_RUNS(
            "While no controller works, {consequence}. Names at embedded DNS get no answers. See runbook controller-down (docs/runbooks/controller-down.md)"),
    FOLLOWS("Another controller moves users; this one stands by: {leader}"),
    STORE_UNAVAILABLE(
            "The store has been unavailable since {since}, so new drains, pins, freezes and approvals are refused: {reason}"),
    EMERGENCY_SIGN_IN("Emergency sign-in as {account}: {reason}"),
    NO_NAMES("No name is configured"),
    NO_TARGET_WORKS("No target of any name is known to work{reason}"),
    NO_PROVIDER_WRITES("No provider of a working name accepts writes"),

    // ---- 11. An operator or the configuration wants it so ----
    SHARES("DNS for {names} answers {shares}: {reason}"),
    STAY("Safety rule {rule} holds users of {names}: {reason}"),
    NOT_STEERED("{names}: not steered, because {reason}"),
    INTERVENTION("{names}: {intervention}"),
    STILL_THERE("{users} are still on {cdn}{until}, although {intervention}"),
    DRILL_RUNS("{drill} is running, requested by {actor}: {reason}"),
    DRILL_RESTORES("{drill} is over ({reason}), and awaits its users' return"),
    DRILL_PASSED("{drill} has passed{reason}"),
    DRILL_FAILED("{drill} has failed{reason}"),
    DRILL_INCONCLUSIVE("{drill} ended without a result{reason}"),

    // ---- 12. What helps: after a command, or without one ----
    TO_MOVE_NOW("to move them now"),
    IF_ANOTHER_WORKS("if another CDN works"),
    IF_IT_WORKS("if {cdn} works"),
    IF_ROOM("if {cdn} can carry the users"),
    IF_ACCEPTED("if you accept that"),
    ONCE_UNNEEDED("when no longer needed"),
    STEER_AGAIN("to steer it again"),
    THEN_DRAIN("then drain {cdn}"),
    THEN_ADOPT("then trimtab adopt {name}"),
    OR_FROM_FILE("or list the names with --file"),
    OR_AT_PROVIDER("or change the records at your DNS provider"),
    DRAIN_OR_START_AGENTS("if another CDN works; or start the agents"),
    CHANGE_RECORDS("change the records yourself: the name is released"),
    CHANGE_CONFIGURATION("change the configuration"),
    RAISE_CAPACITY("raise the capacity of {cdn}, if it can carry more"),
    AWAIT_CACHES("wait before you work on {cdn}"),
    DELETE_HOLD("delete the TXT record {record}"),
    RELEASE_FIRST("to keep such changes, first run `trimtab release {name}`"),
    STOP_WRITER("stop the other writer"),
    CHECK_AGENTS("check the agents and their connection"),
    ADD_VANTAGES("add vantages in {missing} more {networks}, or lower quorum.reporting"),
    RESTART_CONTROLLER("read its log, then restart"),

    // ---- 13. What was decided, for explain ----
    DECIDED("Decision: {decision}"),
    DECISION_KEEP("Decision: keep. DNS matches the plan"),
    DECISION_NOTHING_BETTER("Decision: keep. No better plan is possible: {reason}"),
    DECISION_WRITE("Decision: write. {reason}"),
    DECISION_WAITS("Decision: wait. {reason}"),
    DECISION_HOLD("Decision: hold. {reason}"),
    DECISION_RECORD_ONLY("Decision: record only. {reason}"),
    DECISION_STANDS_BY("Decision: not written. This controller does not lead, or a freeze holds: {reason}"),
    TO_LET_IT_WRITE("To let Trimtab write, set automation: recommend or auto"),

    // ---- 14. An alert grows, or is over ----
    MORE_USERS("Now more users: {sentence}"),
    MORE_NAMES("Now {names} names: {sentence}"),
    OVER("Over: {sentence}"),
    AFTER("{end} after {time}"),
    FULL_SHARE_AGAIN("{subject} has its full share again"),
    OUTAGE_ENDED("the outage of {since} has ended"),
    ANOTHER_BLOCKS("Users still get errors for another cause; the earlier one ended"),
    REPORT_AGAIN("enough {subject} report again"),
    ACCEPTS_AGAIN("{subject} accepts all writes again"),
    HAS_ROOM_AGAIN("{subject} has enough capacity again"),
    ANSWERS_AGAIN("{subject} answers all names again"),
    FAIL_NO_LONGER("{subject} of users no longer fail"),
    OURS_AGAIN("{subject} holds our records again"),
    ENDED("{subject} has ended"),
    UNBLOCKED("the failover of {names} is no longer blocked"),
    STILL_BLOCKED("another cause now blocks the failover of {names}"),
    KEPT_AWAY("{cdn} is healthy again; a drain or mode observe keeps users away"),
    NO_LONGER_CONFIGURED("{cdn} is no longer a target, and has no users"),
    NO_TEST_WRITES("provider {provider} has no steered names left"),

    // ---- 15. Summaries ----
    AS_CONFIGURED("{names} as configured{observed}; {fresh} of {vantages} agents report"),
    ALL_OBSERVED(", all of them only observed, so failover is off"),
    SOME_OBSERVED(", {observed} of them only observed"),
    NO_ERRORS("No user of {names} is known to get errors"),
    NEW_ANSWERS("DNS now answers {shares}"),
    NO_ANSWERS("What DNS answers is unknown"),
    NAMES_WITH_ERRORS("Users of {failing} of {names} get errors now: {first}"),
    NAMES_UNKNOWN("It is unknown whether users of {unknown} of {names} get errors. {reason}"),

    // ---- 16. The public status page: no CDN, no address, no reason ----
    VISITORS_REROUTED("A part of our delivery network has a problem, but visitors should not notice"),
    VISITORS_UNKNOWN("We cannot measure how well visitors are served now"),
    VISITORS_DISRUPTED("Visitors may see errors or slow pages");

    private static final Pattern WORD = Pattern.compile("\\{(\\w+)}");

    private final String template;

    Sentence(String template) {
        this.template = template;
    }

    /** The sentence without words to fill in. */
    public String text() {
        return template;
    }

    /** Whether a text begins like this sentence, up to its first word in braces. */
    public boolean begins(String text) {
        return text.startsWith(WORD.split(template, 2)[0]);
    }

    /** The sentence with these words filled in: name, value, name, value and so on. */
    public String with(Object... words) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < words.length; i += 2) {
            values.put(words[i].toString(), words[i + 1].toString());
        }
        return WORD.matcher(template)
                .replaceAll(word -> Matcher.quoteReplacement(values.getOrDefault(word.group(1), word.group())));
    }
}
