package dev.trimtab.console.api;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * An answer that may still be on its way. A page starts all its requests at once, and shows what it gets: one that fails spoils
 * only its own section. Methods wait for the answer.
 */
public final class Answer<T> {
    private final CompletableFuture<T> coming;

    Answer(CompletableFuture<T> coming) {
        this.coming = coming;
    }

    /** @throws Refusal when the API refused the request or did not answer */
    public T get() {
        try {
            return coming.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof Refusal refusal ? refusal : failed;
        }
    }

    public Optional<Refusal> refusal() {
        try {
            get();
            return Optional.empty();
        } catch (Refusal refusal) {
            return Optional.of(refusal);
        }
    }

    public Optional<T> value() {
        return refusal().isPresent() ? Optional.empty() : Optional.of(get());
    }

    public <R> Answer<R> map(Function<T, R> function) {
        return new Answer<>(coming.thenApply(function));
    }
}
