package dev.trimtab.controller.notify;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/** Sends a test notification, so that an operator learns before an outage whether it arrives. */
public interface NotificationTest {
    /** The names of all services that get notifications. */
    List<String> services();

    /** Sends a test notification to every service at once, and waits for their answers. */
    List<Reply> test(String actor);

    /** @param answer what the service said, or why it got nothing; without secrets */
    record Reply(
            @JsonProperty("service") String service,
            @JsonProperty("accepted") boolean accepted,
            @JsonProperty("answer") String answer) {}
}
