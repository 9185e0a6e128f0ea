package dev.trimtab.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import dev.trimtab.core.control.ControlLoop;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.sync.SteeredTest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Counts the types that a reader meets between the control loop and a write: those that are mentioned in the methods
 * through which {@link ControlLoop#runOnce} reaches {@link DnsProvider#apply}. Nested types count as the type around them.
 */
class WritePathTest {
    private static final int TYPES_MAX = 30;

    private static final JavaClasses CORE = ArchitectureTest.CORE_CLASSES;

    @Test
    void few_types_are_between_the_loop_and_a_write() {
        Set<JavaCodeUnit> path = reachable(methods(ControlLoop.class, "runOnce"), WritePathTest::called);
        path.retainAll(reachable(methods(DnsProvider.class, "apply"), WritePathTest::callers));

        Set<String> types = path.stream()
                .flatMap(WritePathTest::mentioned)
                .filter(type -> type.getPackageName().startsWith("dev.trimtab"))
                .map(WritePathTest::topLevel)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(types).contains("ControlLoop", "Synchronizer", "RecordSync", "Change");
        assertThat(types).hasSizeLessThanOrEqualTo(TYPES_MAX);
    }

    private static Set<JavaCodeUnit> methods(Class<?> type, String name) {
        return CORE.get(type).getCodeUnits().stream()
                .filter(method -> method.getName().equals(name))
                .collect(Collectors.toSet());
    }

    private static Set<JavaCodeUnit> reachable(
            Set<JavaCodeUnit> from, Function<JavaCodeUnit, Stream<JavaCodeUnit>> next) {
        Set<JavaCodeUnit> found = new HashSet<>(from);
        Deque<JavaCodeUnit> open = new ArrayDeque<>(from);
        while (!open.isEmpty()) {
            next.apply(open.remove()).filter(found::add).forEach(open::add);
        }
        return found;
    }

    private static Stream<JavaCodeUnit> called(JavaCodeUnit method) {
        return method.getAccessesFromSelf().stream()
                .map(JavaAccess::getTarget)
                .filter(AccessTarget.CodeUnitAccessTarget.class::isInstance)
                .flatMap(target -> ((AccessTarget.CodeUnitAccessTarget) target).resolveMember().stream());
    }

    /** Without test writes, which publish no plan. */
    private static Stream<JavaCodeUnit> callers(JavaCodeUnit method) {
        return method.getAccessesToSelf().stream()
                .map(JavaAccess::getOrigin)
                .filter(caller -> !caller.getOwner().isEquivalentTo(SteeredTest.class));
    }

    private static Stream<JavaClass> mentioned(JavaCodeUnit method) {
        Stream<JavaClass> used = method.getAccessesFromSelf().stream()
                .map(JavaAccess::getTarget)
                .flatMap(target -> Stream.concat(
                        Stream.of(target.getOwner()),
                        switch (target) {
                            case AccessTarget.CodeUnitAccessTarget call ->
                                Stream.concat(Stream.of(call.getRawReturnType()), call.getRawParameterTypes().stream());
                            case AccessTarget.FieldAccessTarget field -> Stream.of(field.getRawType());
                            default -> Stream.empty();
                        }));
        Stream<JavaClass> checked = method.getInstanceofChecks().stream().map(check -> check.getRawType());
        return Stream.of(method.getAllInvolvedRawTypes().stream(), Stream.of(method.getOwner()), used, checked)
                .flatMap(all -> all);
    }

    private static String topLevel(JavaClass type) {
        return type.getEnclosingClass().map(WritePathTest::topLevel).orElseGet(type::getSimpleName);
    }
}
