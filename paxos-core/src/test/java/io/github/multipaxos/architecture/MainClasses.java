package io.github.multipaxos.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.github.multipaxos.protocol.ProtocolCore;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;

/** The compiled classes of this module, as ArchUnit sees them. */
final class MainClasses {

  static final String ROOT = "io.github.multipaxos";

  /** The package of the classes that violate the rules on purpose. */
  static final String BREAKING = ROOT + ".architecture.breaking";

  /** The published classes, those in {@code src/main}. */
  static final JavaClasses ALL = importPathOf(ProtocolCore.class);

  /** The classes that violate the rules on purpose. */
  static final JavaClasses BROKEN = new ClassFileImporter().importPackages(BREAKING);

  private MainClasses() {}

  /** Returns whether a class is in the package {@code root.name}, or in a package below it. */
  static boolean isWithin(JavaClass type, String root, String name) {
    return (type.getPackageName() + ".").startsWith(root + "." + name + ".");
  }

  /** Returns the classes of {@code src/test}, including those that violate the rules. */
  static JavaClasses tests() {
    return importPathOf(MainClasses.class);
  }

  private static JavaClasses importPathOf(Class<?> type) {
    return new ClassFileImporter().importPath(locationOf(type));
  }

  private static Path locationOf(Class<?> type) {
    try {
      URI location = type.getProtectionDomain().getCodeSource().getLocation().toURI();
      return Path.of(location);
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }
}
