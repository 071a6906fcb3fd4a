package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import io.github.multipaxos.cli.PaxosCommand;
import io.github.multipaxos.system.compatibility.ExportedApi;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Reads the built modules of the library, and compares their layout with the files in {@code
 * layout}.
 */
class LayoutTest {

  private static final String ROOT = "io.github.multipaxos";
  private static final Path RECORDS = Path.of("src/test/resources/layout");
  private static final Pattern CLASS_NAME =
      Pattern.compile("io\\.github\\.multipaxos(\\.[a-z]+)*\\.[A-Z]\\w+");

  /** The operating system gives file locks and signals to the process, so their state is static. */
  private static final Set<String> OF_THE_PROCESS =
      Set.of("DirectoryLock.KEPT_OPEN", "Termination.diversion");

  private static List<ModuleDescriptor> modules;
  private static JavaClasses classes;
  private static List<String> order;

  @BeforeAll
  static void read() throws Exception {
    List<ModuleReference> all = new ArrayList<>(ExportedApi.modules());
    all.addAll(ModuleFinder.of(ExportedApi.locationOf(PaxosCommand.class), starter()).findAll());
    modules = all.stream().map(ModuleReference::descriptor).toList();
    classes =
        new ClassFileImporter()
            .withImportOption(it -> !it.contains("/proto/") && !it.contains("-info.class"))
            .importLocations(
                all.stream().map(it -> Location.of(it.location().orElseThrow())).toList());
    order =
        recorded("packages.txt").stream()
            .flatMap(it -> Stream.of(it.replaceFirst(".*: ", "").split(" ")))
            .toList();
  }

  /** This module lacks Spring, so it cannot load a class of the starter. */
  private static Path starter() throws Exception {
    URL url = LayoutTest.class.getResource("/io/github/multipaxos/spring/PaxosGroup.class");
    return url.openConnection() instanceof JarURLConnection jar
        ? Path.of(jar.getJarFileURL().toURI())
        : Path.of(url.toURI()).resolve("../../../../..").normalize();
  }

  private static List<String> recorded(String file) throws IOException {
    return Files.readAllLines(RECORDS.resolve(file)).stream()
        .filter(it -> !it.isBlank() && !it.startsWith("#"))
        .toList();
  }

  @Test
  void nothingViolatesTheLayout() throws IOException {
    SortedSet<String> found = new TreeSet<>();
    for (JavaClass type : classes) {
      Stream.of(upwardUses(type), registrations(type), namedClasses(type), leakedTypes(type))
          .flatMap(it -> it)
          .forEach(it -> found.add(shortName(outermost(type).getName()) + " " + it));
    }

    assertThat(found)
        .as("the violations; their list may only shrink")
        .containsExactlyElementsOf(recorded("violations.txt"));
  }

  @Test
  void theOrderHasEachPackageOnce() {
    assertThat(order.stream().filter(it -> !it.matches(".*[A-Z].*")))
        .containsExactlyInAnyOrderElementsOf(
            classes.stream().map(it -> shortName(it.getPackageName())).distinct().toList());
  }

  @Test
  void theExportedTypesAreTheRecordedOnes() throws IOException {
    List<String> exported =
        classes.stream()
            .filter(it -> it.isTopLevelClass() && isExported(it))
            .map(it -> shortName(it.getName()))
            .toList();

    assertThat(exported)
        .as("a new public name is a decision; add it to exported.txt only if users need it")
        .containsExactlyInAnyOrderElementsOf(recorded("exported.txt"))
        .hasSizeLessThanOrEqualTo(230);
  }

  /** Only an interface that has a static factory may name what lies above it. */
  private static Stream<String> upwardUses(JavaClass type) {
    JavaClass outer = outermost(type);
    if (outer.isInterface()
        && outer.getMethods().stream()
            .anyMatch(
                it -> has(it, JavaModifier.STATIC) && isFactory(it.getRawReturnType(), outer))) {
      return Stream.of();
    }
    return type.getDirectDependenciesFromSelf().stream()
        .map(it -> outermost(it.getTargetClass().getBaseComponentType()))
        .filter(it -> classes.contain(it.getName()) && rankOf(it) > rankOf(outer))
        .map(it -> "uses " + shortName(it.getName()) + ", which is above it");
  }

  private static boolean isFactory(JavaClass returned, JavaClass owner) {
    return outermost(returned).equals(owner) || owner.getRawInterfaces().contains(returned);
  }

  private static int rankOf(JavaClass type) {
    int own = order.indexOf(shortName(type.getName()));
    return own >= 0 ? own : order.indexOf(shortName(type.getPackageName()));
  }

  /**
   * A registration is a static variable with code, or a static map from classes or objects to code.
   */
  private static Stream<String> registrations(JavaClass type) {
    return type.getFields().stream()
        .filter(it -> has(it, JavaModifier.STATIC) && canRegister(it))
        .filter(it -> !OF_THE_PROCESS.contains(type.getSimpleName() + "." + it.getName()))
        .map(it -> "has the static registration " + it.getName());
  }

  private static boolean canRegister(JavaField field) {
    JavaClass type = field.getRawType();
    return has(field, JavaModifier.FINAL)
        ? field
            .getType()
            .getName()
            .matches("java.util.Map<java.lang.(Object,.*|Class<\\?>, java.util.function.*)")
        : type.isInterface()
            || (type.getModifiers().contains(JavaModifier.ABSTRACT) && !type.isPrimitive())
            || type.isRecord();
  }

  /** A class file writes the classes that it uses with slashes, so a name with dots is a string. */
  private static Stream<String> namedClasses(JavaClass type) {
    if (type.isAnnotatedWith("jdk.jfr.Name")) {
      return Stream.of(); // The name of an event only looks like that of a class.
    }
    try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
      return CLASS_NAME
          .matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
          .results()
          .map(it -> it.group())
          .filter(classes::contain)
          .map(it -> "has the name of " + shortName(it) + " in a string");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** An exported type may have an internal supertype, whose hook is protected. */
  private static Stream<String> leakedTypes(JavaClass type) {
    if (!isExported(type)) {
      return Stream.of();
    }
    return type.getMembers().stream()
        .filter(
            it ->
                has(it, JavaModifier.PUBLIC)
                    || (has(it, JavaModifier.PROTECTED)
                        && !Set.of("describe", "libraryAccess").contains(it.getName())))
        .filter(it -> !has(it, JavaModifier.SYNTHETIC))
        .flatMap(it -> it.getAllInvolvedRawTypes().stream())
        .filter(it -> classes.contain(it.getName()) && !isExported(it))
        .map(it -> "shows the internal " + shortName(it.getName()));
  }

  private static boolean isExported(JavaClass type) {
    Set<JavaModifier> modifiers = type.getModifiers();
    return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
        && type.getEnclosingClass().map(LayoutTest::isExported).orElse(true)
        && modules.stream()
            .flatMap(it -> it.exports().stream())
            .anyMatch(it -> !it.isQualified() && it.source().equals(type.getPackageName()));
  }

  private static boolean has(JavaMember member, JavaModifier modifier) {
    return member.getModifiers().contains(modifier);
  }

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(LayoutTest::outermost).orElse(type);
  }

  private static String shortName(String name) {
    return name.equals(ROOT) ? "." : name.substring(ROOT.length() + 1);
  }
}
