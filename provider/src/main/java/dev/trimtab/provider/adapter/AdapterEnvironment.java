package dev.trimtab.provider.adapter;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * What an adapter gets besides its own settings.
 *
 * @param vertx empty when only the settings are checked
 * @param variables environment of this process, in which vendors' own tools look for credentials
 * @param budget call rate limit of the credential, shared by all its users
 * @param alarm receives a sentence when credentials are unusable and others stay in use, or when a proxy is unusable
 * @param clocks receives the time that servers show in their answers
 */
public record AdapterEnvironment(
        Optional<Vertx> vertx,
        Map<String, String> variables,
        CallBudget budget,
        InstantSource clock,
        Consumer<String> alarm,
        OtherClocks clocks) {

    /** For services on the Internet: through a proxy if the environment sets one. */
    public Http http() {
        // No static logger, because `trimtab validate` would have to start the logging.
        return http(Proxies.usable(
                variables,
                unusable -> LoggerFactory.getLogger(AdapterEnvironment.class).warn(unusable)));
    }

    public Http http(Proxies proxies) {
        return vertx.map(running -> new Http(running, proxies, clocks)).orElse(Http.OFFLINE);
    }
}
