package dev.trimtab.console.api;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** A path with its query. All pages of the console are in one folder and link to each other relatively, so any prefix works. */
public record Link(String url) {
    public static Link to(String path) {
        return new Link(path);
    }

    /** Adds a query parameter, unless its value is empty. */
    public Link with(String parameter, Object value) {
        String text = value.toString();
        return text.isEmpty()
                ? this
                : new Link(url + (url.contains("?") ? "&" : "?") + encoded(parameter) + "=" + encoded(text));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
