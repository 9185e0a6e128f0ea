package dev.trimtab.builder;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;

/** Copies records without listing their components, so that a new component changes no builder. */
public final class Records {
    private Records() {}

    /** @param changes other values, by the name of their component */
    @SuppressWarnings("unchecked") // records are final
    public static <R extends Record> R with(R record, Map<String, Object> changes) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        Map<String, Object> unused = new HashMap<>(changes);
        try {
            for (int i = 0; i < components.length; i++) {
                Object changed = unused.remove(components[i].getName());
                types[i] = components[i].getType();
                values[i] =
                        changed != null ? changed : components[i].getAccessor().invoke(record);
            }
            if (!unused.isEmpty()) {
                throw new AssertionError(record.getClass() + " has no component " + unused.keySet());
            }
            return (R) record.getClass().getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException failed) {
            throw failed.getCause() instanceof RuntimeException refused ? refused : new IllegalStateException(failed);
        }
    }
}
