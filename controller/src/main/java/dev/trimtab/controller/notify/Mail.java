package dev.trimtab.controller.notify;

import dev.trimtab.operations.alert.Notification;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import dev.trimtab.secret.SecretFile;
import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Date;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends notifications by mail. It was tried with an SMTP server, STARTTLS and a login.
 */
record Mail(Receivers.Mail receiver, String installation, RunbookLinks runbooks, SSLSocketFactory tls, Duration timeout)
        implements Messenger {
    private static final String UTF_8 = StandardCharsets.UTF_8.name();

    @Override
    public String route() {
        return "mail";
    }

    @Override
    public Answer send(Notification notification) {
        Optional<Result<ApiKey>> password = receiver.login().map(login -> new SecretFile(login.password()).read());
        if (password.isPresent() && password.get() instanceof Result.Failure<ApiKey>(ApiFailure why)) {
            return new Answer.NotTaken(why.details());
        }
        Optional<ApiKey> key = password.map(read -> ((Result.Success<ApiKey>) read).value());
        FutureTask<Answer> delivery = new FutureTask<>(() -> deliver(notification, key));
        Thread thread = Thread.startVirtualThread(delivery);
        String host = receiver.server().getHost();
        try {
            return delivery.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            thread.interrupt();
            return new Answer.NotTaken(host + " did not accept the mail within " + timeout.toMillis() + " ms");
        } catch (InterruptedException ending) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            return new Answer.NotTaken("this controller is shutting down");
        } catch (ExecutionException failed) {
            String why = host + ": " + cause(failed);
            return new Answer.NotTaken(key.map(secret -> secret.redactIn(why)).orElse(why));
        }
    }

    /** The message of the innermost exception, such as that a certificate is not trusted. */
    private static String cause(Throwable failure) {
        Throwable inner = failure;
        while (inner.getCause() != null) {
            inner = inner.getCause();
        }
        return String.valueOf(inner.getMessage()).strip().replaceAll("\\s+", " ");
    }

    private Answer deliver(Notification notification, Optional<ApiKey> password) throws MessagingException {
        Session session = Session.getInstance(settings());
        MimeMessage mail = message(session, notification);
        String host = receiver.server().getHost();
        try (Transport transport = session.getTransport(protocol())) {
            transport.connect(
                    host,
                    receiver.server().getPort(),
                    receiver.login().map(Receivers.Login::user).orElse(null),
                    password.map(ApiKey::value).orElse(null));
            transport.sendMessage(mail, mail.getAllRecipients());
            return new Answer.Taken(host + " accepted the mail to " + String.join(", ", receiver.to()));
        } catch (SendFailedException some) {
            Address[] sent = some.getValidSentAddresses();
            if (sent == null || sent.length == 0) {
                throw some;
            }
            // Sent again, it would reach the others twice.
            return new Answer.Taken(host + " accepted the mail to " + listed(sent) + ", but not to "
                    + listed(some.getInvalidAddresses()) + listed(some.getValidUnsentAddresses()));
        }
    }

    private static String listed(Address[] addresses) {
        return addresses == null
                ? ""
                : Arrays.stream(addresses).map(Address::toString).collect(Collectors.joining(", "));
    }

    private String protocol() {
        return receiver.server().getScheme().equals("smtps") ? "smtps" : "smtp";
    }

    private Properties settings() {
        Properties settings = new Properties();
        String prefix = "mail." + protocol() + ".";
        for (String limit : new String[] {"connectiontimeout", "timeout", "writetimeout"}) {
            settings.put(prefix + limit, Long.toString(timeout.toMillis()));
        }
        boolean starts = receiver.server().getScheme().equals("smtp");
        settings.put(prefix + "starttls.enable", Boolean.toString(starts));
        settings.put(prefix + "starttls.required", Boolean.toString(starts));
        settings.put(prefix + "ssl.checkserveridentity", "true");
        settings.put(prefix + "ssl.socketFactory", tls);
        settings.put(prefix + "auth", Boolean.toString(receiver.login().isPresent()));
        settings.put(prefix + "sendpartial", "true");
        return settings;
    }

    private MimeMessage message(Session session, Notification notification) throws MessagingException {
        Brief brief = Brief.of(notification);
        // Servers and readers drop a repeated mail by its id.
        String id = "<" + notification.id() + "@"
                + receiver.from().substring(receiver.from().lastIndexOf('@') + 1) + ">";
        MimeMessage mail = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", id);
            }
        };
        mail.setFrom(new InternetAddress(receiver.from()));
        for (String to : receiver.to()) {
            mail.addRecipient(MimeMessage.RecipientType.TO, new InternetAddress(to));
        }
        mail.setSubject(installation + ": " + brief.headline(), UTF_8);
        mail.setText(
                Stream.of(
                                brief.headline(),
                                brief.command(),
                                brief.advice(),
                                runbooks.of(notification)
                                        .map(link -> "Runbook: " + link)
                                        .orElse(""))
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("\n\n", "", "\n")),
                UTF_8);
        mail.setSentDate(Date.from(notification.at()));
        mail.setHeader("Auto-Submitted", "auto-generated");
        return mail;
    }
}
