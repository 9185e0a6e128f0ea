package dev.trimtab.core.name;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name of a field in the API and in the JSON of commands, for a record that is stored in another form. Of such a record, only the
 * components and methods with this annotation are sent; {@code @JsonProperty} names the stored ones. All other records need only
 * {@code @JsonProperty}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SentAs {
    String value();

    Form form() default Form.PLAIN;

    /** How the value is written. */
    enum Form {
        PLAIN,
        /** An empty {@code Optional} is left out. */
        IF_PRESENT,
        /** A duration as a decimal number of seconds. */
        SECONDS,
        /** A selection in which none means all: {@code "*"}, or {@code ["*"]} for a collection. */
        STAR_IF_EMPTY,
        /** The fields of this record stand beside the others; its own name is not sent. */
        UNWRAPPED
    }
}
