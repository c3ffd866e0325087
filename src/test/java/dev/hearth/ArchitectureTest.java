// SPDX-License-Identifier: Apache-2.0
package dev.hearth;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.constructors;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.hearth.engine.plan.Step;
import java.util.Set;

@AnalyzeClasses(locations = ArchitectureTest.MainClasses.class)
class ArchitectureTest {
    /** Selects only Hearth's main classes. Selecting by package would make ArchUnit scan every library first. */
    static final class MainClasses implements LocationProvider {
        @Override
        public Set<Location> get(Class<?> test) {
            return Set.of(Location.of(
                    Launcher.class.getProtectionDomain().getCodeSource().getLocation()));
        }
    }

    private static final String COMPONENT_MANIFESTS = "dev.hearth.provision.*.manifest";
    private static final String JSPECIFY = "org.jspecify.annotations..";

    @ArchTest
    static final ArchRule DOMAIN_IS_PURE = classes()
            .that()
            .resideInAPackage("dev.hearth.domain..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.domain..",
                    "java.lang..",
                    "java.util",
                    "java.util.function..",
                    "java.util.stream..",
                    "java.util.regex..",
                    "java.time..",
                    "java.nio",
                    "java.nio.charset..",
                    "java.security..",
                    "java.text..",
                    "java.math..",
                    JSPECIFY)
            .because(
                    "what the user asks for is decided without files, threads, clocks or libraries, so that every rule is a table in a test");

    @ArchTest
    static final ArchRule ENGINE_CORE_IS_PURE = classes()
            .that()
            .resideInAnyPackage("dev.hearth.engine.plan..", "dev.hearth.engine.state..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.engine.plan..",
                    "dev.hearth.engine.state..",
                    "dev.hearth.domain.problem..",
                    "dev.hearth.domain.message..",
                    "java.lang..",
                    "java.util",
                    "java.util.function..",
                    "java.util.regex..",
                    "java.util.stream..",
                    "java.time..",
                    "java.nio",
                    "java.nio.charset..",
                    "java.security..",
                    JSPECIFY)
            .because("the scheduler and the fold are replayed from journals and run on thousands of random graphs");

    @ArchTest
    static final ArchRule EXECUTION_DEPENDS_ONLY_ON_ENGINE_CORE = classes()
            .that()
            .resideInAPackage("dev.hearth.engine.execution..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.engine..",
                    "dev.hearth.domain.problem..",
                    "dev.hearth.domain.message..",
                    "java..",
                    "org.slf4j..",
                    JSPECIFY)
            .because("the engine knows steps, not Kubernetes");

    @ArchTest
    static final ArchRule PORTS_DEPEND_ONLY_ON_DOMAIN = classes()
            .that()
            .resideInAPackage("dev.hearth.port..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.hearth.port..", "dev.hearth.support..", "dev.hearth.domain..", "java..", JSPECIFY)
            .because("a port is in the field's terms, whatever library stands behind it");

    @ArchTest
    static final ArchRule MANIFEST_DEPENDENCIES = classes()
            .that()
            .resideInAnyPackage("dev.hearth.manifest..", COMPONENT_MANIFESTS)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.manifest..",
                    COMPONENT_MANIFESTS,
                    "dev.hearth.domain..",
                    "dev.hearth.port..",
                    "dev.hearth.support..",
                    "dev.hearth.sealing..",
                    "io.fabric8.kubernetes.api..",
                    "io.fabric8.kubernetes.client.utils..",
                    "java..",
                    JSPECIFY)
            .because(
                    "objects are built from typed models and serialised, never pasted, and building them asks nobody anything");

    @ArchTest
    static final ArchRule NODE_DEPENDENCIES = classes()
            .that()
            .resideInAPackage("dev.hearth.node..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.node..",
                    "dev.hearth.domain..",
                    "dev.hearth.port..",
                    "dev.hearth.support..",
                    "java..",
                    JSPECIFY)
            .because("what is said to a node is the same for the recipe, for preflight and for practice");

    @ArchTest
    static final ArchRule PROVISION_DEPENDENCIES = classes()
            .that()
            .resideInAPackage("dev.hearth.provision..")
            .and()
            .resideOutsideOfPackage(COMPONENT_MANIFESTS)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.provision..",
                    "dev.hearth.domain..",
                    "dev.hearth.engine.plan..",
                    "dev.hearth.port..",
                    "dev.hearth.support..",
                    "dev.hearth.manifest..",
                    "dev.hearth.node..",
                    "dev.hearth.sealing..",
                    "java..",
                    JSPECIFY)
            .because("a step is tested with fakes and runs in practice: it reaches the world through ports alone");

    @ArchTest
    static final ArchRule SEALING_DEPENDENCIES = classes()
            .that()
            .resideInAPackage("dev.hearth.sealing..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.sealing..",
                    "dev.hearth.domain.secret..",
                    "java.lang..",
                    "java.util",
                    "java.util.function..",
                    "java.util.stream..",
                    "java.util.regex..",
                    "java.io..",
                    "java.math..",
                    "java.nio..",
                    "java.security..",
                    "java.time..",
                    "javax.crypto..",
                    JSPECIFY)
            .because(
                    "what is sealed today must open in ten years: nothing but the platform's own cryptography stands in between");

    @ArchTest
    static final ArchRule PREFLIGHT_DEPENDENCIES = classes()
            .that()
            .resideInAPackage("dev.hearth.preflight..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.preflight..",
                    "dev.hearth.domain..",
                    "dev.hearth.port..",
                    "dev.hearth.support..",
                    "dev.hearth.node..",
                    "java..",
                    "org.slf4j..",
                    JSPECIFY)
            .because("rules over evidence are tables");

    @ArchTest
    static final ArchRule I18N_DEPENDENCIES = classes()
            .that()
            .resideInAPackage("dev.hearth.i18n..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.hearth.i18n..", "dev.hearth.domain..", "java..", JSPECIFY)
            .because("the command line reads the same sentences as the window, without a toolkit");

    @ArchTest
    static final ArchRule ADAPTERS_USE_NO_HIGHER_LAYER = noClasses()
            .that()
            .resideInAPackage("dev.hearth.adapter..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.hearth..")
                    .and(resideOutsideOfPackages(
                            "dev.hearth.adapter..",
                            "dev.hearth.domain..",
                            "dev.hearth.port..",
                            "dev.hearth.support..",
                            "dev.hearth.engine..")))
            .allowEmptyShould(true)
            .because("an adapter translates one library into one port");

    @ArchTest
    static final ArchRule ADAPTERS_ARE_INDEPENDENT = slices().matching("dev.hearth.adapter.(*)..")
            .should()
            .notDependOnEachOther()
            .allowEmptyShould(true)
            .because("each can be replaced alone");

    @ArchTest
    static final ArchRule JSCH_IS_CONFINED = noClasses()
            .that()
            .resideOutsideOfPackages("dev.hearth.adapter", "dev.hearth.adapter.ssh..", "dev.hearth.adapter.git..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.jcraft..")
            .because("machines and Git over SSH, and the check of host keys that they share, know that jsch exists");

    @ArchTest
    static final ArchRule JGIT_IS_CONFINED = noClasses()
            .that()
            .resideOutsideOfPackage("dev.hearth.adapter.git..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.eclipse.jgit..")
            .because("only adapter.git knows that JGit exists");

    @ArchTest
    static final ArchRule AGE_IS_CONFINED = noClasses()
            .that()
            .resideOutsideOfPackage("dev.hearth.adapter.recoverykit..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.exceptionfactory..", "com.password4j..")
            .because("only adapter.kit knows how kits are encrypted");

    @ArchTest
    static final ArchRule KEYRING_IS_CONFINED = noClasses()
            .that()
            .resideOutsideOfPackage("dev.hearth.adapter.keychain..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.github.javakeyring..", "org.freedesktop..", "com.sun.jna..")
            .because("only adapter.keychain knows which keychain there is");

    @ArchTest
    static final ArchRule FABRIC8_IS_CONFINED = noClasses()
            .that()
            .resideOutsideOfPackages("dev.hearth.adapter.kubernetes..", "dev.hearth.manifest..", COMPONENT_MANIFESTS)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.fabric8..")
            .because("only adapter.kube speaks to an API server");

    @ArchTest
    static final ArchRule DNS_LIBRARIES_ARE_CONFINED = noClasses()
            .that()
            .resideOutsideOfPackage("dev.hearth.adapter.dns..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("software.amazon..", "org.xbill..")
            .because("only adapter.dns speaks to providers and name servers");

    @ArchTest
    static final ArchRule JACKSON_IS_CONFINED = noClasses()
            .that()
            .resideOutsideOfPackages("dev.hearth.adapter..", "dev.hearth.bootstrap..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml..")
            .because("formats are an adapter's business");

    @ArchTest
    static final ArchRule SIMULATOR_DEPENDENCIES = noClasses()
            .that()
            .resideInAPackage("dev.hearth.simulator..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.adapter..", "dev.hearth.provision..", "dev.hearth.bootstrap..", "dev.hearth.ui..")
            .because("practice plays the ports; the code above them is the real one");

    @ArchTest
    static final ArchRule UI_DEPENDENCIES = noClasses()
            .that()
            .resideInAPackage("dev.hearth.ui..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.hearth.adapter..",
                    "dev.hearth.provision..",
                    "dev.hearth.preflight..",
                    "dev.hearth.node..",
                    "dev.hearth.manifest..",
                    "dev.hearth.sealing..",
                    "dev.hearth.simulator..",
                    "dev.hearth.bootstrap..",
                    "dev.hearth.engine.execution..")
            .because("the window shows plans and events; what makes them is wired behind the Adapters");

    @ArchTest
    static final ArchRule PAGES_ARE_INDEPENDENT = slices().matching("dev.hearth.ui.page.(*)..")
            .should()
            .notDependOnEachOther()
            .allowEmptyShould(true)
            .because("a page is a lens on the draft, so pages can come, go and be reordered");

    @ArchTest
    static final ArchRule VIEW_MODELS_NEED_NO_TOOLKIT = noClasses()
            .that()
            .haveSimpleNameEndingWith("ViewModel")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "javafx.scene..", "javafx.stage..", "javafx.application..", "javafx.concurrent..", "javafx.css..")
            .allowEmptyShould(true)
            .because("pages are tested as plain values, in milliseconds");

    @ArchTest
    static final ArchRule ONLY_ONE_CLASS_CALLS_PLATFORM = noClasses()
            .that()
            .doNotHaveFullyQualifiedName("dev.hearth.ui.fx.UiThread")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("javafx.application.Platform")
            .because("whoever jumps threads does it in one place, where it can be batched and watched");

    @ArchTest
    static final ArchRule NO_PACKAGE_CYCLES = slices().matching("dev.hearth.(**)")
            .should()
            .beFreeOfCycles()
            .because("a room that needs its user is not a room");

    @ArchTest
    static final ArchRule STEPS_ARE_STATELESS = classes()
            .that()
            .implement(Step.class)
            .should()
            .haveOnlyFinalFields()
            .andShould()
            .haveSimpleNameEndingWith("Step")
            .andShould()
            .resideInAPackage("dev.hearth.provision..")
            .allowEmptyShould(true)
            .because("a step is asked again and again; what it remembers would be a lie the second time");

    @ArchTest
    static final ArchRule NO_LEGACY_OR_INTERNAL_APIS = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "javafx.fxml..", "java.awt..", "javax.swing..", "sun..", "com.sun..", "java.util.logging..")
            .because("one toolkit, one logger, no internals");

    @ArchTest
    static final ArchRule SHORT_CONSTRUCTORS = constructors()
            .that()
            .areDeclaredInClassesThat()
            .areNotRecords()
            .should(haveAtMostParameters(7))
            .because("more than seven things is a missing name");

    @ArchTest
    static final ArchRule NO_VAGUE_CLASS_SUFFIXES = noClasses()
            .should()
            .haveNameMatching(".*((?<!Cert|Key|Trust)Manager|Helper|Util|Utils|Impl)$")
            .because("such a name says nothing about what the class is for; cert-manager is called so");

    private static ArchCondition<JavaConstructor> haveAtMostParameters(int count) {
        return new ArchCondition<>("have at most " + count + " parameters") {
            @Override
            public void check(JavaConstructor constructor, ConditionEvents events) {
                JavaClass owner = constructor.getOwner();
                int parameterCount = constructor.getRawParameterTypes().size();
                boolean generated = owner.isEnum() || owner.isAnonymousClass();
                events.add(new SimpleConditionEvent(
                        constructor,
                        generated || parameterCount <= count,
                        constructor.getFullName() + " has " + parameterCount));
            }
        };
    }
}
