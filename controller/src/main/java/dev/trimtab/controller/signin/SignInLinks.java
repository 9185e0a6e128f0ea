package dev.trimtab.controller.signin;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.cluster.ClusterMac;
import dev.trimtab.controller.signin.Session.Via;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Links that sign in once, with the name and rights of the API token that created them. */
public final class SignInLinks {
    private static final String NEW_LINK = "; run trimtab console for a new one";

    /** An API token that is valid now. */
    public record ApiToken(String name, Instant until) {}

    /** A secret that signs in once. */
    public record Link(
            @JsonProperty("link") String secret,
            @JsonProperty("until") Instant until) {}

    private record LinkContent(
            @JsonProperty("id") String id,
            @JsonProperty("token") String token,
            @JsonProperty("until") long untilSeconds) {}

    private final Duration sessionLife;
    private final Seal<LinkContent> links;
    private final Admission admission;

    SignInLinks(Duration sessionLife, ClusterMac key, Admission admission) {
        this.sessionLife = sessionLife;
        this.links = new Seal<>(key, "sign-in link", LinkContent.class);
        this.admission = admission;
    }

    /** @param fingerprint identifies the API token that asks */
    public Link create(String name, String fingerprint) {
        Instant until = admission.now().plus(SignIn.SECRET_LIFE);
        String id = Seal.random(Session.ID_BYTES);
        admission.audit().add(name, "sign-in.link", "link " + id, "created a link that signs in once, until " + until);
        return new Link(links.seal(new LinkContent(id, fingerprint, until.getEpochSecond())), until);
    }

    /** @param tokens finds an API token by its fingerprint */
    public Result<Session> signIn(String secret, Function<String, Optional<ApiToken>> tokens) {
        Optional<LinkContent> link = links.open(secret.strip());
        if (link.isEmpty()) {
            return admission.refused(Via.LINK, "this link is incomplete, or from another installation" + NEW_LINK);
        }
        if (admission.now().getEpochSecond() >= link.get().untilSeconds()) {
            return admission.refused(
                    Via.LINK, "this link has expired after " + SignIn.SECRET_LIFE.toMinutes() + " minutes" + NEW_LINK);
        }
        if (!SignIn.lasts(link.get().untilSeconds(), SignIn.SECRET_LIFE, admission.now())) {
            return admission.refused(
                    Via.LINK, "this link is from a controller whose clock is ahead; correct the clocks" + NEW_LINK);
        }
        Optional<ApiToken> token = tokens.apply(link.get().token());
        if (token.isEmpty()) {
            return admission.refused(Via.LINK, "the API token that created this link is no longer valid" + NEW_LINK);
        }
        Instant end = admission.now().plus(sessionLife);
        Session session = Session.begin(
                Via.LINK,
                token.get().name(),
                link.get().token(),
                List.of(),
                token.get().until().isBefore(end) ? token.get().until() : end);
        return admission
                .claim(session, link.get().id(), "this link was used already" + NEW_LINK)
                .map(done -> admission.signedIn(
                        session, "sign-in", "with link " + link.get().id()));
    }
}
