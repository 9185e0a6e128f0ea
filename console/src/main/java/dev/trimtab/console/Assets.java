package dev.trimtab.console;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * The style sheet, the script and the icon. Pages and forms work without the script. It reads an open page again after
 * each event and every five seconds. Libraries for this and for plots would be larger than the whole console.
 *
 * <p>For example, htmx and uPlot have 100 KB together, and htmx needs an extension to update a page in place.
 */
final class Assets {
    private static final Map<String, String> TYPES = new TreeMap<>(Map.of(
            "console.css", "text/css; charset=utf-8",
            "console.js", "text/javascript; charset=utf-8",
            "icon.svg", "image/svg+xml"));

    private final Map<String, byte[]> files = new TreeMap<>();
    private final String version;

    Assets() {
        CRC32 sum = new CRC32();
        for (String name : TYPES.keySet()) {
            try (InputStream in = Objects.requireNonNull(Assets.class.getResourceAsStream(name), name)) {
                byte[] content = in.readAllBytes();
                files.put(name, content);
                sum.update(content);
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
        version = Long.toHexString(sum.getValue());
    }

    /** Changes with the files. An open page loads itself again when it meets another version. */
    String version() {
        return version;
    }

    void into(Router router, String folder) {
        files.forEach((name, content) -> router.get(folder + name).handler(request -> {
            // During an update, a page of one version may get its files from a controller of another.
            boolean asked = ("v=" + version).equals(request.request().query());
            request.response()
                    .putHeader("Content-Type", TYPES.get(name))
                    .putHeader("Cache-Control", asked ? "public, max-age=31536000, immutable" : "no-store")
                    .end(Buffer.buffer(content));
        }));
    }
}
