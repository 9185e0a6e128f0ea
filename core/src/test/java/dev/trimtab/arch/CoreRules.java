package dev.trimtab.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The rules for packages and classes of core. See docs/adr/0001-pure-core.md for the reasons. */
public final class CoreRules {
    /** The packages of core in import order. */
    static final List<String> FLOW = List.of(
            "name",
            "spec",
            "observe",
            "health",
            "intervention",
            "gate",
            "plan",
            "safety",
            "records",
            "verify",
            "event",
            "port",
            "sync",
            "status",
            "control");

    /** Packages of the JDK for I/O, threads and other effects. */
    private static final String[] WORLDLY = {
        "java.util.logging..",
        "java.lang.System$Logger",
        "java.net.http..",
        "java.sql..",
        "java.nio.channels..",
        "javax.."
    };

    /** Classes of which no member may be used. */
    private static final Set<String> CHANCE = Set.of(
            "java.util.Random",
            "java.util.SplittableRandom",
            "java.util.concurrent.ThreadLocalRandom",
            "java.security.SecureRandom",
            "java.util.random.RandomGenerator",
            "java.util.random.RandomGeneratorFactory");

    /** Members that may not be used, by class. */
    private static final Map<String, Set<String>> AMBIENT = Map.of(
            "java.lang.System",
            Set.of("currentTimeMillis", "nanoTime", "getenv", "getProperty", "getLogger"),
            "java.lang.Math",
            Set.of("random"),
            "java.lang.StrictMath",
            Set.of("random"),
            "java.util.UUID",
            Set.of("randomUUID"),
            "java.lang.Thread",
            Set.of("sleep", "start", "startVirtualThread", "ofVirtual", "ofPlatform"));

    private CoreRules() {}

    /** Each package imports only from earlier ones. */
    static ArchRule flow(String root, List<String> packages) {
        return classes()
                .that()
                .resideInAPackage(root + ".(*)..")
                .should(followTheFlow(root, packages))
                .because("flow order is import order");
    }

    public static ArchRule noCycles(String root) {
        return slices().matching(root + ".(*)..").should().beFreeOfCycles();
    }

    /** Core uses only itself, the JDK, and the annotations of JSpecify and Jackson. */
    static ArchRule jdkOnly(String root) {
        return classes()
                .that()
                .resideInAPackage(root + "..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        root + "..", "java..", "org.jspecify.annotations..", "com.fasterxml.jackson.annotation")
                .because("core calls no library");
    }

    public static ArchRule unworldly(String root) {
        return noClasses()
                .that()
                .resideInAPackage(root + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(WORLDLY)
                .because("core does no I/O and logs nothing");
    }

    /** Core reads no clock and no environment, and uses no random numbers or threads. It gets such values as arguments. */
    public static ArchRule timeless(String root) {
        return noClasses()
                .that()
                .resideInAPackage(root + "..")
                .should()
                .accessTargetWhere(ambient())
                .because("time, chance and identity are arguments");
    }

    /** Class names are descriptive. */
    static ArchRule tellingNames(String root) {
        return noClasses()
                .that()
                .resideInAPackage(root + "..")
                .should()
                .haveNameMatching(".*(Util|Utils|Helper|Helpers|Manager|Impl|Base)")
                .orShould()
                .haveSimpleNameStartingWith("Abstract")
                .because("a function belongs to the type whose law it states");
    }

    public static ArchRule nullMarked(String root) {
        return classes()
                .that()
                .resideInAPackage(root + "..")
                .should(liveInANullMarkedPackage())
                .because("NullAway judges marked packages only");
    }

    private static ArchCondition<JavaClass> followTheFlow(String root, List<String> packages) {
        return new ArchCondition<>("depend only on packages that stand before their own in " + packages) {
            @Override
            public void check(JavaClass dependent, ConditionEvents events) {
                int own = packages.indexOf(stage(root, dependent));
                if (own < 0) {
                    events.add(SimpleConditionEvent.violated(
                            dependent, dependent.getName() + " has no place in the flow"));
                    return;
                }
                dependent.getDirectDependenciesFromSelf().stream()
                        .filter(dependency ->
                                dependency.getTargetClass().getPackageName().startsWith(root + "."))
                        .filter(dependency -> packages.indexOf(stage(root, dependency.getTargetClass())) > own)
                        .forEach(dependency ->
                                events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription())));
            }
        };
    }

    /** The first package of a class below the root. */
    private static String stage(String root, JavaClass type) {
        return type.getPackageName().substring(root.length() + 1).split("\\.", 2)[0];
    }

    private static ArchCondition<JavaClass> liveInANullMarkedPackage() {
        return new ArchCondition<>("live in a package that is @NullMarked") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                if (!type.getPackage().isAnnotatedWith(NullMarked.class)) {
                    events.add(
                            SimpleConditionEvent.violated(type, type.getName() + ": its package is not @NullMarked"));
                }
            }
        };
    }

    private static DescribedPredicate<JavaAccess<?>> ambient() {
        return new DescribedPredicate<>("a clock, chance, the environment or a thread") {
            @Override
            public boolean test(JavaAccess<?> access) {
                String owner = access.getTargetOwner().getName();
                String member = access.getTarget().getName();
                boolean clock = owner.startsWith("java.time.")
                        && (member.equals("now") || member.startsWith("system") || member.startsWith("tick"));
                return clock
                        || CHANCE.contains(owner)
                        || AMBIENT.getOrDefault(owner, Set.of()).contains(member);
            }
        };
    }
}
