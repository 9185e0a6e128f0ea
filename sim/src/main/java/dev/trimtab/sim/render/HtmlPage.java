package dev.trimtab.sim.render;

import dev.trimtab.core.name.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * A self-contained page: well-formed XHTML without scripts and external resources. Its content security policy permits
 * only its own style sheet, identified by hash.
 */
final class HtmlPage {
    private static final String STYLE = style();

    private HtmlPage() {}

    static String of(String title, Consumer<Markup> body) {
        Markup out = new Markup();
        out.open("html", "xmlns", "http://www.w3.org/1999/xhtml", "lang", "en").line();
        out.open("head").empty("meta", "charset", "utf-8");
        out.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
        out.empty("meta", "name", "color-scheme", "content", "light dark");
        out.empty(
                "meta",
                "http-equiv",
                "Content-Security-Policy",
                "content",
                "default-src 'none'; style-src 'sha256-" + hash(STYLE) + "'; base-uri 'none'; form-action 'none'");
        out.element("title", title).element("style", STYLE).close().line();
        out.open("body").line();
        body.accept(out);
        out.close().close().line();
        return "<!DOCTYPE html>\n" + out;
    }

    static void head(Markup out, String... columns) {
        out.open("div", "class", "wide", "tabindex", "0")
                .open("table")
                .open("thead")
                .open("tr");
        for (String column : columns) {
            out.element("th", column, "scope", "col");
        }
        out.close().close().open("tbody").line();
    }

    static void row(Markup out, String kind, String... cells) {
        out.open("tr", "class", kind);
        for (String cell : cells) {
            out.element("td", cell);
        }
        out.close().line();
    }

    static void foot(Markup out) {
        out.close().close().close().line();
    }

    private static String style() {
        try (InputStream in = HtmlPage.class.getResourceAsStream("/dev/trimtab/sim/render/page.css")) {
            if (in == null) {
                throw new IllegalStateException("the page's style sheet is missing");
            }
            String style = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            if (!Markup.escaped(style).equals(style)) {
                throw new IllegalStateException(
                        "the style sheet contains characters that would be escaped, which browsers do not decode there");
            }
            return style;
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** The hash of the style sheet as browsers see it. The style sheet contains no characters that would be escaped. */
    private static String hash(String style) {
        return Base64.getEncoder().encodeToString(Sha256.begin().digest(style.getBytes(StandardCharsets.UTF_8)));
    }
}
