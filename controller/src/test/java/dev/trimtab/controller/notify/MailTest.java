package dev.trimtab.controller.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.notify.Messenger.Answer;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.Notification;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.server.SMTPServer;

/** Mails to a real SMTP server with encryption and a login. */
class MailTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String PASSWORD = "a-password-that-nobody-may-see";
    private static final Notification BEGUN = new Notification(
            Notification.Phase.BEGUN,
            1,
            Instant.parse("2026-11-24T10:00:05Z"),
            new Alert(
                    Alert.Kind.FAILOVER,
                    "edge-a",
                    Instant.parse("2026-11-24T10:00:00Z"),
                    3,
                    "Users of www.example.com were moved away from edge-a. They get edge-b. What helps: trimtab explain"
                            + " www.example.com"));

    @TempDir
    Path folder;

    private final List<MimeMessage> mails = new CopyOnWriteArrayList<>();
    private final List<String> recipients = new CopyOnWriteArrayList<>();
    private X509Bundle certificate;

    @BeforeEach
    void certificate() throws Exception {
        certificate = new CertificateBuilder()
                .ecp256()
                .subject("CN=localhost")
                .addSanDnsName("localhost")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    /** Accepts mail for everybody but nobody@example.com. */
    private final class Mailbox implements MessageHandler {
        @Override
        public void from(String sender) {
            assertThat(sender).isEqualTo("trimtab@example.com");
        }

        @Override
        public void recipient(String address) throws RejectException {
            if (address.startsWith("nobody@")) {
                throw new RejectException(550, "no such user");
            }
            recipients.add(address);
        }

        @Override
        public String data(InputStream data) throws RejectException {
            try {
                mails.add(new MimeMessage(Session.getInstance(new Properties()), data));
                return "250 queued";
            } catch (MessagingException unreadable) {
                throw new RejectException(554, "unreadable");
            }
        }

        @Override
        public void done() {}
    }

    private SMTPServer.Builder server() throws Exception {
        return SMTPServer.port(0)
                .bindAddress(InetAddress.getLoopbackAddress())
                .messageHandlerFactory(context -> new Mailbox())
                .requireAuth()
                .authenticationHandlerFactory(new EasyAuthenticationHandlerFactory((user, password, context) -> {
                    if (!user.equals("trimtab") || !password.equals(PASSWORD)) {
                        throw new LoginFailedException("wrong user or password");
                    }
                }));
    }

    private SSLContext tls() throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(certificate.toKeyManagerFactory().getKeyManagers(), null, null);
        return tls;
    }

    private Mail mail(String scheme, int port, String password, boolean trusted) throws Exception {
        Path authorities = Files.writeString(folder.resolve("ca.crt"), certificate.getCertificatePEM());
        return new Mail(
                new Receivers.Mail(
                        URI.create(scheme + "://localhost:" + port),
                        "trimtab@example.com",
                        List.of("oncall@example.com", "team@example.com"),
                        Optional.of(new Receivers.Login(
                                "trimtab", Files.writeString(folder.resolve("password"), password + "\n")))),
                "shop",
                Leader.RUNBOOKS,
                Trusted.with(trusted ? Optional.of(authorities) : Optional.empty())
                        .sockets(),
                TIMEOUT);
    }

    @Test
    void a_mail_has_the_first_sentence_and_the_command() throws Exception {
        SMTPServer server =
                server().enableTLS().requireTLS().startTlsSocketFactory(tls()).build();
        server.start();
        try {
            Answer answer =
                    mail("smtp", server.getPortAllocated(), PASSWORD, true).send(BEGUN);

            assertThat(answer)
                    .isEqualTo(new Answer.Taken("localhost accepted the mail to oncall@example.com, team@example.com"));
        } finally {
            server.stop();
        }
        assertThat(recipients).containsExactly("oncall@example.com", "team@example.com");
        MimeMessage mail = mails.getFirst();
        assertThat(mail.getSubject()).isEqualTo("shop: Users of www.example.com were moved away from edge-a");
        assertThat(mail.getContent().toString().replace("\r", "")).isEqualTo("""
                        Users of www.example.com were moved away from edge-a

                        trimtab explain www.example.com

                        Runbook: https://trimtab.example.com/runbooks/failover
                        """);
        assertThat(mail.getMessageID()).isEqualTo("<" + BEGUN.id() + "@example.com>");
    }

    @Test
    void a_wrong_address_does_not_keep_the_mail_from_the_others() throws Exception {
        SMTPServer server = server().enableTLS().startTlsSocketFactory(tls()).build();
        server.start();
        try {
            Mail mail = mail("smtp", server.getPortAllocated(), PASSWORD, true);
            Mail half = new Mail(
                    new Receivers.Mail(
                            mail.receiver().server(),
                            mail.receiver().from(),
                            List.of("nobody@example.com", "oncall@example.com"),
                            mail.receiver().login()),
                    "shop",
                    Leader.RUNBOOKS,
                    mail.tls(),
                    TIMEOUT);

            assertThat(half.send(BEGUN))
                    .isEqualTo(new Answer.Taken(
                            "localhost accepted the mail to oncall@example.com, but not to nobody@example.com"));
        } finally {
            server.stop();
        }
        assertThat(recipients).containsExactly("oncall@example.com");
    }

    @Test
    void a_server_can_expect_encryption_from_the_start() throws Exception {
        SMTPServer server = server().serverSocketFactory(tls()).build();
        server.start();
        try {
            assertThat(mail("smtps", server.getPortAllocated(), PASSWORD, true).send(BEGUN))
                    .isInstanceOf(Answer.Taken.class);
        } finally {
            server.stop();
        }
        assertThat(mails).isNotEmpty();
    }

    @Test
    void without_a_trusted_certificate_nothing_is_sent() throws Exception {
        SMTPServer server = server().enableTLS().startTlsSocketFactory(tls()).build();
        server.start();
        try {
            assertThat(mail("smtp", server.getPortAllocated(), PASSWORD, false).send(BEGUN))
                    .isInstanceOfSatisfying(
                            Answer.NotTaken.class,
                            refused -> assertThat(refused.why())
                                    .startsWith("localhost: ")
                                    .containsIgnoringCase("certification path"));
        } finally {
            server.stop();
        }
        assertThat(mails).isEmpty();
    }

    @Test
    void no_password_is_sent_to_a_server_without_encryption() throws Exception {
        List<String> passwords = new CopyOnWriteArrayList<>();
        SMTPServer server = server().authenticationHandlerFactory(
                        new EasyAuthenticationHandlerFactory((user, password, context) -> passwords.add(password)))
                .build();
        server.start();
        try {
            assertThat(mail("smtp", server.getPortAllocated(), PASSWORD, true).send(BEGUN))
                    .isInstanceOfSatisfying(
                            Answer.NotTaken.class,
                            refused -> assertThat(refused.why()).contains("STARTTLS"));
        } finally {
            server.stop();
        }
        assertThat(passwords).isEmpty();
    }

    @Test
    void a_refused_login_is_reported_without_the_password() throws Exception {
        String wrong = "another-" + PASSWORD;
        SMTPServer server = server().enableTLS().startTlsSocketFactory(tls()).build();
        server.start();
        try {
            assertThat(mail("smtp", server.getPortAllocated(), wrong, true).send(BEGUN))
                    .isInstanceOfSatisfying(
                            Answer.NotTaken.class,
                            refused -> assertThat(refused.why()).contains("535").doesNotContain(wrong));
        } finally {
            server.stop();
        }
    }

    @Test
    void a_server_that_does_not_answer_is_given_up() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Mail patient = mail("smtp", silent.getLocalPort(), PASSWORD, true);
            Mail hasty = new Mail(patient.receiver(), "shop", Leader.RUNBOOKS, patient.tls(), Duration.ofMillis(300));

            assertThat(hasty.send(BEGUN)).isInstanceOf(Answer.NotTaken.class);
        }
    }
}
