package dev.trimtab.cli;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The operations of the API, by their {@code operationId}. They are copied from the contract, so that a command need
 * not parse it at its start.
 */
enum Operation {
    // Made from openapi.json by OperationTest: run make reference.
    LIVEZ("GET", "/livez"),
    READYZ("GET", "/readyz"),
    METRICS("GET", "/metrics"),
    PUBLIC_STATUS("GET", "/status.json"),
    STATUS_PAGE("GET", "/status"),
    RUNBOOK("GET", "/runbooks/{page}"),
    CONTRACT("GET", "/v1/openapi.json"),
    OVERVIEW("GET", "/v1/overview"),
    NAMES("GET", "/v1/names"),
    NAME("GET", "/v1/names/{name}"),
    ZONE("GET", "/v1/zones/{zone}"),
    HEALTH("GET", "/v1/names/{name}/health"),
    WEIGHTS("GET", "/v1/names/{name}/weights"),
    CHANGE_WEIGHTS("PATCH", "/v1/names/{name}/weights"),
    EXPLAIN("GET", "/v1/names/{name}/explain"),
    EVIDENCE("GET", "/v1/names/{name}/evidence"),
    DECISIONS("GET", "/v1/names/{name}/decisions"),
    HISTORY("GET", "/v1/names/{name}/history"),
    TIMELINE("GET", "/v1/timeline"),
    WHAT_IF("GET", "/v1/what-if"),
    LOOK("POST", "/v1/names/{name}/look"),
    APPROVE("POST", "/v1/names/{name}/approvals"),
    ADOPT("POST", "/v1/names/{name}/adopt"),
    RETIRE("POST", "/v1/names/{name}/retire"),
    EVENTS("GET", "/v1/events"),
    EVENT_TYPES("GET", "/v1/events/types"),
    STREAM("GET", "/v1/events/stream"),
    REPORT_STREAM("GET", "/v1/reports/stream"),
    DRAINS("GET", "/v1/drains"),
    START_DRAIN("POST", "/v1/drains"),
    DRAIN("GET", "/v1/drains/{id}"),
    END_DRAIN("DELETE", "/v1/drains/{id}"),
    EXTEND_DRAIN("POST", "/v1/drains/{id}/extend"),
    PINS("GET", "/v1/pins"),
    START_PIN("POST", "/v1/pins"),
    PIN("GET", "/v1/pins/{id}"),
    END_PIN("DELETE", "/v1/pins/{id}"),
    EXTEND_PIN("POST", "/v1/pins/{id}/extend"),
    FREEZES("GET", "/v1/freezes"),
    START_FREEZE("POST", "/v1/freezes"),
    FREEZE("GET", "/v1/freezes/{id}"),
    END_FREEZE("DELETE", "/v1/freezes/{id}"),
    EXTEND_FREEZE("POST", "/v1/freezes/{id}/extend"),
    DRILL_COVERAGE("GET", "/v1/drill-coverage"),
    DRILL_RUNS("GET", "/v1/drill-runs"),
    START_DRILL("POST", "/v1/drill-runs"),
    DRILL_RUN("GET", "/v1/drill-runs/{id}"),
    DRILL_REPORT("GET", "/v1/drill-runs/{id}/report"),
    DRILL_REPORT_JSON("GET", "/v1/drill-runs/{id}/report.json"),
    ABORT_DRILL("POST", "/v1/drill-runs/{id}/abort"),
    PAUSE_DRILL("POST", "/v1/drill-runs/{id}/pause"),
    RESUME_DRILL("POST", "/v1/drill-runs/{id}/resume"),
    APPROVE_DRILL("POST", "/v1/drill-runs/{id}/approvals"),
    CHECK_IN_DRILL("POST", "/v1/drill-runs/{id}/check-in"),
    ADD_DRILL_FINDING("POST", "/v1/drill-runs/{id}/findings"),
    CLOSE_DRILL_FINDING("POST", "/v1/drill-runs/{id}/findings/close"),
    TEST_NOTIFICATIONS("POST", "/v1/notifications/test"),
    CONFIG("GET", "/v1/config"),
    ACCEPT_CONFIG("POST", "/v1/config/accept"),
    CONFIG_REVISIONS("GET", "/v1/config/revisions"),
    APPLY_CONFIG("POST", "/v1/config/revisions"),
    CONFIG_REVISION("GET", "/v1/config/revisions/{id}"),
    SIGN_IN_WAYS("GET", "/v1/sign-in"),
    BEGIN_SIGN_IN("POST", "/v1/sign-in/requests"),
    CREATE_SIGN_IN_LINK("POST", "/v1/sign-in-links"),
    SIGN_IN("POST", "/v1/sessions"),
    SESSION("GET", "/v1/session"),
    SIGN_OUT("DELETE", "/v1/session"),
    INVITE_VANTAGE("POST", "/v1/enrolment-tokens"),
    ENROL("POST", "/enrol");

    private final String method;
    private final String template;

    Operation(String method, String template) {
        this.method = method;
        this.template = template;
    }

    /** The request of an operation that has no parameter in its path. */
    Request request() {
        if (template.contains("{")) {
            throw new IllegalArgumentException(template + " needs its parameter");
        }
        return new Request(method, template);
    }

    /** The request for the name, zone or id in the path. */
    Request request(String parameter) {
        if (!template.contains("{")) {
            throw new IllegalArgumentException(template + " has no parameter");
        }
        return new Request(method, template.replaceFirst("\\{\\w+}", escaped(parameter)));
    }

    /** @param path with the query */
    record Request(String method, String path) {
        /** The same request with one more query parameter, unless its value is empty. */
        Request with(String name, String value) {
            return value.isEmpty()
                    ? this
                    : new Request(method, path + (path.contains("?") ? "&" : "?") + name + "=" + escaped(value));
        }
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
