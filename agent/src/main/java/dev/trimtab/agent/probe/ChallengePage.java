package dev.trimtab.agent.probe;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Recognises the pages that CDNs show before a customer's page to tell people from programs. They come with status 200,
 * 202, 403, 428 or 503, so the status is no evidence. There are three methods: response headers of the CDN; known text in the
 * body; and, on a page that lacks the customer's expected content, general phrases of challenge pages.
 *
 * <p>A pattern must not occur in healthy pages. Those also have Cloudflare's scripts below
 * {@code /cdn-cgi/challenge-platform/scripts/} and {@code __CF$cv$params}, Imperva's {@code /_Incapsula_Resource},
 * {@code x-iinfo} and {@code x-cdn}, and Akamai's cookies {@code _abck}, {@code bm_sz} and {@code ak_bmsc}.
 *
 * <p>Patterns without a source below are not documented by their vendors. They are from stored copies of such pages.
 *
 * <ul>
 *   <li>{@code cf-mitigated}:
 *       https://developers.cloudflare.com/cloudflare-challenges/challenge-types/challenge-pages/detect-response
 *   <li>Cloudflare in healthy pages:
 *       https://developers.cloudflare.com/cloudflare-challenges/challenge-types/javascript-detections/
 *   <li>{@code x-amzn-waf-action}: https://docs.amazonaws.cn/waf/latest/APIReference/API_ChallengeAction.html
 *   <li>{@code sec-cp-challenge} with status 428, not from Akamai itself:
 *       https://docs.hypersolutions.co/akamai-web/handling-428-status-code-sec-cpt
 *   <li>"Pardon Our Interruption": https://github.com/daijro/camoufox/issues/90
 *   <li>Imperva in healthy pages: https://github.com/microlinkhq/is-antibot/pull/60
 * </ul>
 */
final class ChallengePage {
    /** Challenge pages are recognisable near their beginning; searching further would slow down every healthy probe. */
    private static final int SEARCHED_BYTES_MAX = 64 * 1024;

    /**
     * Text that occurs only in challenge pages.
     *
     * @param word lower-case text that every such page contains; searching for it first is much cheaper than the
     *     expression
     * @param known which versions of the agent recognise it
     */
    private record Mark(String vendor, String word, Pattern body, Since known) {
        static Mark of(String vendor, String word, String body, Since known) {
            return new Mark(vendor, word, Pattern.compile("(?i)" + body), known);
        }

        boolean in(String head, String lower) {
            return lower.contains(word) && body.matcher(head).find();
        }
    }

    /** Whether all versions recognise a pattern, or only later ones, for which {@link StricterRules} apply. */
    enum Since {
        EVER,
        LATER
    }

    private static final List<Mark> MARKS = List.of(
            Mark.of("Cloudflare", "just a moment", "<title>\\s*just a moment", Since.EVER),
            Mark.of(
                    "Cloudflare",
                    "challenges.cloudflare.com",
                    "please unblock challenges\\.cloudflare\\.com",
                    Since.EVER),
            Mark.of("Cloudflare", "_cf_chl_opt", "_cf_chl_opt", Since.EVER),
            // Cloudflare's JavaScript detections, which healthy pages contain, are below …/scripts/ or …/h/g/scripts/.
            Mark.of(
                    "Cloudflare",
                    "/cdn-cgi/challenge-platform/",
                    "/cdn-cgi/challenge-platform/(?:h/[a-z]+/)?orchestrate/",
                    Since.EVER),
            Mark.of("AWS WAF", "gokuprops", "window\\.gokuProps", Since.EVER),
            Mark.of("Imperva", "incapsula incident id", "Incapsula incident ID", Since.EVER),
            Mark.of("Imperva", "pardon our interruption", "<title>\\s*Pardon Our Interruption", Since.LATER),
            Mark.of("Akamai", "sec-if-cpt-container", "id=[\"']?sec-if-cpt-container", Since.LATER),
            Mark.of("Akamai", "sec-cp-challenge", "[\"']sec-cp-challenge[\"']\\s*:\\s*[\"']?true", Since.LATER));

    /** A customer's log-in page may contain these phrases. They count only on a page without the expected content. */
    private static final Pattern ASKS_FOR_A_PERSON =
            Pattern.compile("(?i)captcha|turnstile|verify(?:ing)? (?:that )?you are (?:a )?human|are you a robot"
                    + "|(?:enable|turn on|requires?) (?:javascript|cookies)|checking your browser|px-captcha"
                    + "|datadome|_abck|unusual traffic|ddos protection");

    /** The reason why a page is a challenge page. */
    record Found(String description, Since known) {}

    private ChallengePage() {}

    /** Recognises a challenge page by its own headers or text; empty when there is no match. */
    static Optional<Found> recognise(Response response) {
        String status = ", status " + response.status();
        if (response.header("cf-mitigated").stream().anyMatch(value -> value.equalsIgnoreCase("challenge"))) {
            return Optional.of(new Found("cf-mitigated: challenge" + status, Since.EVER));
        }
        if (response.header("x-amzn-waf-action").stream().anyMatch(value -> !value.isBlank())) {
            return Optional.of(new Found("x-amzn-waf-action" + status, Since.EVER));
        }
        String head = response.text(SEARCHED_BYTES_MAX);
        String lower = head.toLowerCase(Locale.ROOT);
        return MARKS.stream()
                .filter(mark -> mark.in(head, lower))
                .findFirst()
                .map(mark -> new Found("challenge page of " + mark.vendor() + status, mark.known()));
    }

    /** Recognises a challenge page by general phrases, on a page that lacks the expected content. */
    static Optional<String> recogniseWithoutProof(Response response) {
        return ASKS_FOR_A_PERSON.matcher(response.text(SEARCHED_BYTES_MAX)).find()
                ? Optional.of(
                        "a page with a challenge for humans instead of the expected page, status " + response.status())
                : Optional.empty();
    }
}
