package dev.trimtab.e2e;

import dev.trimtab.contract.FreePort;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** An nginx that serves controllers in turn below a path prefix. It sets no header that would tell them the prefix. */
final class PrefixProxy implements AutoCloseable {
    private final int port = FreePort.any();
    private final Process nginx;

    PrefixProxy(Path folder, List<String> controllers) throws IOException {
        Files.createDirectories(folder);
        String servers = controllers.stream()
                .map(url -> "server " + url.replace("http://", "") + " max_fails=0;")
                .collect(Collectors.joining(" "));
        Files.writeString(folder.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                http {
                  access_log off;
                  client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                  upstream controllers { %s }
                  server { listen 127.0.0.1:%d; location /ops/trimtab/ { proxy_pass http://controllers/; } }
                }
                """.formatted(servers, port));
        nginx = new ProcessBuilder("nginx", "-p", folder.toString(), "-c", "nginx.conf", "-e", folder + "/error.log")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("out.log").toFile())
                .start();
        Awaitility.await("nginx")
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> {
                    new Socket("127.0.0.1", port).close();
                    return true;
                });
    }

    String url() {
        return "http://127.0.0.1:" + port + "/ops/trimtab";
    }

    @Override
    public void close() {
        nginx.destroy();
        nginx.onExit().join();
    }
}
