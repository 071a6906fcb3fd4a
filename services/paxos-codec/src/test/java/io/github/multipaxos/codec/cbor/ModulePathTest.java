package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.reflect.InvocationTargetException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** Uses the codec in an application that is a Java module, as the codec then is too. */
class ModulePathTest {

  private static final String MAIN =
      """
      package app;

      import io.github.multipaxos.Codec;
      import io.github.multipaxos.codec.CborCodec;
      import java.nio.ByteBuffer;

      public final class Main {
        private Main() {}

        record Hidden(String text) {}

        public record Visible(String text) {}

        public static String copyHidden(String text) {
          Codec<Hidden> codec = CborCodec.of(Hidden.class);
          return codec.decode(ByteBuffer.wrap(codec.encode(new Hidden(text)))).text();
        }

        public static String copyVisible(String text) {
          Codec<Visible> codec = CborCodec.of(Visible.class);
          return codec.decode(ByteBuffer.wrap(codec.encode(new Visible(text)))).text();
        }
      }
      """;

  private static final List<Path> LIBRARIES =
      Stream.of(CborCodec.class, Codec.class, Logger.class).map(ModulePathTest::placeOf).toList();

  @TempDir private Path directory;

  private static Path placeOf(Class<?> library) {
    try {
      return Path.of(library.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  /** Compiles the application with the given lines in its descriptor, and loads its class. */
  private Class<?> load(String directives) throws Exception {
    Path module = directory.resolve("module-info.java");
    Files.writeString(
        module, "module app { requires io.github.multipaxos.codec; " + directives + " }");
    Path main = Files.writeString(directory.resolve("Main.java"), MAIN);
    Path classes = directory.resolve("classes");
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int failed =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                errors,
                "--release=25",
                "--module-path="
                    + LIBRARIES.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)),
                "-d",
                classes.toString(),
                module.toString(),
                main.toString());
    assertThat(failed).as(errors.toString(StandardCharsets.UTF_8)).isZero();

    Path[] path = Stream.concat(LIBRARIES.stream(), Stream.of(classes)).toArray(Path[]::new);
    ModuleLayer boot = ModuleLayer.boot();
    Configuration configuration =
        boot.configuration().resolve(ModuleFinder.of(path), ModuleFinder.of(), Set.of("app"));
    ClassLoader platform = ClassLoader.getPlatformClassLoader();
    return boot.defineModulesWithOneLoader(configuration, platform)
        .findLoader("app")
        .loadClass("app.Main");
  }

  private static Object call(Class<?> main, String method) throws ReflectiveOperationException {
    return main.getMethod(method, String.class).invoke(null, "text");
  }

  @Test
  void storesAnyRecordOfAnOpenPackage() throws Exception {
    Class<?> main = load("exports app; opens app to io.github.multipaxos.codec;");

    assertThat(call(main, "copyHidden")).isEqualTo("text");
    assertThat(call(main, "copyVisible")).isEqualTo("text");
  }

  @Test
  void storesPublicRecordsOfAnExportedPackage() throws Exception {
    Class<?> main = load("exports app;");

    assertThat(call(main, "copyVisible")).isEqualTo("text");
    assertThatThrownBy(() -> call(main, "copyHidden"))
        .isInstanceOf(InvocationTargetException.class)
        .cause()
        .hasMessage(
            "CborCodec cannot store app.Main$Hidden: it is not accessible; add 'opens app to"
                + " io.github.multipaxos.codec;' to the module-info.java of app");
  }
}
